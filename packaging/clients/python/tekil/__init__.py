"""Client for Tekil's merchant API. See docs/integration.md in Tekil's manual."""
from .client import Tekil
from .results import (Authorized, AwaitingCustomer, Conflict, Failed, PaymentResult, Pending, Rejected, Result,
                      Succeeded, status_of)
from .transport import TekilError
from .webhooks import InvalidWebhook, verify_webhook

__all__ = ["Authorized", "AwaitingCustomer", "Conflict", "Failed", "InvalidWebhook", "PaymentResult", "Pending",
           "Rejected", "Result", "Succeeded", "Tekil", "TekilError", "status_of", "verify_webhook"]
