// The merchant API's calls.
import type {
  Account, CaptureRequest, FullRefundRequest, Json, Kind, Lists, Operation, Payment, PaymentRequest, Refund, RefundRequest,
  Transfer, TransferRequest, WalletRequest, Withdrawal, WithdrawalRequest,
} from './bodies.js';
import { OpenSends } from './open_sends.js';
import type { PaymentResult, Result } from './results.js';
import { Backoff, isRefusal, TekilError, Transport } from './transport.js';
import { lookupPath, Write } from './write.js';

export type Filters = Record<string, string | number>;

export interface Options {
  /** How long a call retries and polls; 30 by default. After that a write returns `pending`, and a read throws TekilError. */
  waitSeconds?: number;
  /** How long a response may be overdue; 10 by default. */
  timeoutSeconds?: number;
}

/** One merchant's client. Every write takes a key that you have stored. */
export class Tekil {
  readonly #transport: Transport;
  readonly #waitSeconds: number;
  readonly #openSends = new OpenSends();

  constructor(url: string, apiKey: string, { waitSeconds = 30, timeoutSeconds = 10 }: Options = {}) {
    if (!(waitSeconds >= 0 && timeoutSeconds > 0)) throw new TypeError('waitSeconds must be 0 or more, and timeoutSeconds above 0');
    this.#transport = new Transport(url, apiKey, timeoutSeconds);
    this.#waitSeconds = waitSeconds;
  }

  /** Charges an account or a token, opens a checkout, or places a hold. */
  pay(key: string, request: PaymentRequest): Promise<PaymentResult> {
    return this.#write('payment', key, request);
  }

  capture(key: string, paymentId: string, request: CaptureRequest = {}): Promise<Result<Payment>> {
    return this.#write('capture', key, request, paymentId);
  }

  cancel(key: string, paymentId: string): Promise<Result<Payment>> {
    return this.#write('cancellation', key, {}, paymentId);
  }

  async refund(key: string, paymentId: string, request: RefundRequest): Promise<Result<Refund>> {
    if (request.amount == null) throw new TypeError('a refund needs an amount; refundAll refunds everything');
    return this.#write('refund', key, request, paymentId);
  }

  refundAll(key: string, paymentId: string, request: FullRefundRequest = {}): Promise<Result<Refund>> {
    return this.#write('refund', key, request, paymentId);
  }

  openWallet(key: string, request: WalletRequest): Promise<Result<Account>> {
    return this.#write('account', key, request);
  }

  transfer(key: string, request: TransferRequest): Promise<Result<Transfer>> {
    return this.#write('transfer', key, request);
  }

  withdraw(key: string, request: WithdrawalRequest): Promise<Result<Withdrawal>> {
    return this.#write('withdrawal', key, request);
  }

  /** The key's operation, or null if no request has used the key so far. */
  async find(key: string): Promise<Operation | null> {
    return (await this.#read<{ operations: Operation[] }>(lookupPath(key), 'operations')).operations[0] ?? null;
  }

  /** One object, such as "/accounts/102". */
  get<T = Json>(path: string): Promise<T> {
    return this.#read(path);
  }

  /** Every item of a list such as "/payments", with filters such as {"metadata.order": "A-7"}. */
  async *list<Path extends keyof Lists>(path: Path, filters: Filters = {}): AsyncGenerator<Lists[Path], void, undefined> {
    if (Object.values(filters).some((value) => value == null)) throw new TypeError('a filter has no value');
    const name = path.slice(path.lastIndexOf('/') + 1);
    const query = { ...filters };
    for (;;) {
      const pairs = Object.entries(query).map((pair) => pair.map(encodeURIComponent).join('='));
      const page = await this.#read<Json & { nextCursor: string | null }>(`${path}?${pairs.join('&')}`, name);
      yield* page[name] as Lists[Path][];
      if (page.nextCursor === null) return;
      query.cursor = page.nextCursor;
    }
  }

  /** The events after `cursor`, oldest first. Store each event's `cursor` once you have handled it. */
  events(cursor?: string | null, filters: Filters = {}): AsyncGenerator<Lists['/events'], void, undefined> {
    return this.list('/events', cursor == null ? filters : { ...filters, cursor });
  }

  async #write<R>(kind: Kind, key: string, request: Json, paymentId?: string): Promise<R> {
    const write = new Write(this.#transport, this.#openSends, kind, key, request, paymentId);
    return (await write.run(new Backoff(this.#waitSeconds))) as R;
  }

  async #read<T>(path: string, member?: string): Promise<T> {
    if (!path.startsWith('/')) throw new TypeError('a path starts with a slash');
    const backoff = new Backoff(this.#waitSeconds);
    for (;;) {
      try {
        return await this.#transport.get<T>(path, member);
      } catch (error) {
        if (!(error instanceof TekilError)) throw error;
        if ((error.response && isRefusal(error.response)) || !(await backoff.pause(error.response))) throw error;
      }
    }
  }
}
