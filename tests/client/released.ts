// Only compiled: a program for the client of release 0.4, which every later client must accept.
import { statusOf, type Tekil } from 'tekil';
import type {
  Account, CaptureRequest, Dispute, Filters, FullRefundRequest, Json, Kind, Lists, Operation, Options, Payment, PaymentMethod,
  PaymentRequest, PaymentResult, Problem, Refund, RefundRequest, Resource, Result, TekilEvent, Transfer, TransferRequest,
  WalletRequest, Withdrawal, WithdrawalRequest,
} from 'tekil';

export type Names = [CaptureRequest, Filters, FullRefundRequest, Kind, Lists['/payments'], Options, PaymentMethod, Problem,
  RefundRequest, Result<Refund>, TransferRequest, WalletRequest, WithdrawalRequest];

export async function pay(client: Tekil, buyer: Record<string, string>, event: TekilEvent) {
  const request: PaymentRequest = { invoiceId: 7, amount: '1.00', currency: 'TRY', buyer };
  const result: PaymentResult = await client.pay('key', request);
  if (result.outcome === 'conflict') console.log(result.existing.refundedAmount, statusOf(result.existing));
  if (result.outcome === 'rejected') console.log(result.problem.detail, result.problem.requestId, result.problem.retry);
  if (event.type.startsWith('payment.')) console.log(event.id, event.data.invoiceId);
  const found: Operation | null = await client.find('key');
  console.log(found?.data.status, found?.data.operationId, statusOf({ status: 'Completed' }));
}

export function read(movement: Payment | Refund | Transfer | Withdrawal, other: Account | Dispute): [Json, Resource, Resource] {
  console.log(movement.declineCode, movement.failureCode, movement.description, movement.correction, other.correction);
  return [movement, movement, other];
}
