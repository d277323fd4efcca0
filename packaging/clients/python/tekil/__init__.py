"""Client for Tekil's merchant API. See docs/clients.md in Tekil's manual."""
from .async_client import AsyncTekil
from .bodies import (Account, Dispute, Entry, Event, Operation, Payment, Problem, Refund, Resource, Transfer,
                     Withdrawal)
from .client import Tekil
from .results import (Authorized, AwaitingCustomer, Conflict, Failed, PaymentResult, Pending, Rejected, Result,
                      Succeeded, status_of)
from .transport import TekilError
from .webhooks import InvalidWebhook, verify_webhook

__all__ = ["Account", "AsyncTekil", "Authorized", "AwaitingCustomer", "Conflict", "Dispute", "Entry", "Event",
           "Failed", "InvalidWebhook", "Operation", "Payment", "PaymentResult", "Pending", "Problem", "Refund",
           "Rejected", "Resource", "Result", "Succeeded", "Tekil", "TekilError", "Transfer", "Withdrawal",
           "status_of", "verify_webhook"]
