// One write, taken through the procedure of docs/api.md#retry-procedure.
import type { Json, Kind, Operation, Problem, Resource } from './bodies.js';
import type { OpenSends } from './open_sends.js';
import { classify, classifyStep, conflict, pending, type AnyResult } from './results.js';
import { describe, isRefusal, TekilError, type Backoff, type Response, type Transport } from './transport.js';

const KINDS: Record<Kind, { segment: string; idMember: string }> = {
  payment: { segment: 'payments', idMember: 'operationId' },
  capture: { segment: 'capture', idMember: 'operationId' },
  cancellation: { segment: 'cancel', idMember: 'operationId' },
  refund: { segment: 'refunds', idMember: 'refundId' },
  account: { segment: 'accounts', idMember: 'accountId' },
  transfer: { segment: 'transfers', idMember: 'transferId' },
  withdrawal: { segment: 'withdrawals', idMember: 'withdrawalId' },
};
const ACCEPTED: Record<number, string> = { 201: 'Completed', 202: 'Processing', 402: 'Failed' };
const IDENTIFYING = ['currency', 'invoiceId', 'reference', 'customerId', 'accountId', 'fromAccountId', 'toAccountId'];
const LONGEST_SERVER_WAIT_SECONDS = 10;
/** The only 5xx that proves that a send used no key. outgoing-paused follows a restore, which may have lost the key. */
const OUTAGE = 'provider-unavailable';
const KEY_IN_USE = ['key-in-flight', 'key-expired', 'payload-mismatch'];

/** The RFC 8941 form, in which every key arrives unchanged. */
function quoteKey(key: string): string {
  if (typeof key !== 'string' || !/^[ -~]{1,255}$/.test(key)) {
    throw new TypeError('an idempotency key is 1 to 255 printable ASCII characters');
  }
  return JSON.stringify(key);
}

export const lookupPath = (key: string) => `/operations?idempotencyKey=${encodeURIComponent(quoteKey(key))}`;

/** One text for each decimal value, without floating point: 1000, 1e3 and 1000.00 all give 1e3. */
function canonical(amount: unknown): string {
  const parts = /^(\d+)(?:\.(\d+))?(?:e([+-]?\d+))?$/i.exec(String(amount));
  if (!parts) return String(amount);
  const [, whole, fraction = '', exponent = '0'] = parts;
  const digits = (whole + fraction).replace(/0+$/, '');
  return digits ? `${BigInt(digits)}e${Number(exponent) + whole.length - digits.length}` : '0';
}

function rejected({ body, headers }: Response): AnyResult {
  return { outcome: 'rejected', problem: { ...(body as Problem), requestId: headers.get('Request-Id') } };
}

export class Write {
  private readonly request: Json;
  private readonly quotedKey: string;
  private readonly parent: string;
  private readonly path: string;
  private readonly idMember: string;
  private readonly isStep: boolean;
  private shouldPoll = false;
  private isKeyUsed = false;
  private unansweredSends = 0;

  constructor(
    private transport: Transport, private openSends: OpenSends, private kind: Kind, private key: string, request: Json,
    private paymentId?: string,
  ) {
    this.quotedKey = quoteKey(key);
    this.request = JSON.parse(JSON.stringify(request)); // the caller may change its object between sends
    this.parent = paymentId === undefined ? '' : `/payments/${encodeURIComponent(paymentId)}`;
    this.path = `${this.parent}/${KINDS[kind].segment}`;
    this.idMember = KINDS[kind].idMember;
    this.isStep = kind === 'capture' || kind === 'cancellation';
  }

  async run(backoff: Backoff): Promise<AnyResult> {
    let latest: Resource | undefined;
    for (;;) {
      let result: AnyResult | undefined;
      let response: Response | undefined;
      try {
        if (this.shouldPoll) result = await this.poll();
        result ??= await this.send(Math.floor(Math.min(backoff.remainingSeconds(), LONGEST_SERVER_WAIT_SECONDS)));
      } catch (error) {
        if (!(error instanceof TekilError)) throw error;
        result = pending(error.message);
        response = error.response;
      }
      if ('data' in result) this.openSends.forget(this.key);
      if (result.outcome !== 'pending') return result;
      latest = result.latest ?? latest;
      const isLockedOut = response && ['unauthorized', 'forbidden'].includes(response.problem);
      if (isLockedOut || !(await backoff.pause(response))) {
        return response?.problem === OUTAGE && (await this.isKeyUnused()) ? rejected(response) : pending(result.reason, latest);
      }
    }
  }

  /** The lookup alone proves nothing, because an unanswered send can still arrive after it. */
  private async isKeyUnused(): Promise<boolean> {
    try {
      return !this.openSends.has(this.key) && !(await this.lookUp()) && !this.openSends.has(this.key);
    } catch (error) {
      if (error instanceof TekilError) return false;
      throw error;
    }
  }

  private async lookUp(): Promise<Operation | undefined> {
    const [found] = (await this.transport.get<{ operations: Operation[] }>(lookupPath(this.key), 'operations')).operations;
    if (found && !found.data) throw new TekilError("the key's wallet is no longer granted to this merchant");
    return found;
  }

  private classify(status: string, data: Resource): AnyResult {
    return this.isStep ? classifyStep(this.kind, status, data) : classify(this.kind, data);
  }

  /** No result means: send again. Only that response shows that the key belongs to this very request. */
  private async poll(): Promise<AnyResult | undefined> {
    this.shouldPoll = false; // stays so if the lookup fails, as it does on an engine before 0.4
    const operation = await this.lookUp();
    const result = operation && this.classify(operation.status, operation.data);
    this.shouldPoll = result?.outcome === 'pending';
    return this.shouldPoll ? result : undefined;
  }

  private async send(waitSeconds: number): Promise<AnyResult> {
    this.unansweredSends += 1;
    const send = this.openSends.add(this.key);
    const response = await this.transport.post(this.path, this.quotedKey, JSON.stringify(this.request), waitSeconds);
    if (response.status in ACCEPTED && this.idMember in response.body) return this.onAccepted(response);
    if (response.problem === OUTAGE || (response.problem && response.status < 500)) {
      this.unansweredSends -= 1;
      if (!KEY_IN_USE.includes(response.problem)) this.openSends.remove(this.key, send);
    }
    if (!isRefusal(response)) throw new TekilError(response);
    if (response.problem === 'key-in-flight') {
      this.shouldPoll = true;
      return pending('the first request with this key is still open');
    }
    return this.onRefused(response);
  }

  private async onAccepted(response: Response): Promise<AnyResult> {
    let data = response.body as Resource;
    if (response.headers.get('Idempotent-Replayed')) { // the object may have changed since
      const location = this.isStep ? this.parent : `${this.path}/${response.body[this.idMember]}`;
      const refusal = Object.entries(data).filter(([name]) => ['declineCode', 'failureCode', 'providerError'].includes(name));
      data = { ...Object.fromEntries(refusal), ...(await this.transport.get<Resource>(location, this.idMember)) };
    }
    this.shouldPoll = true;
    return this.classify(ACCEPTED[response.status], data);
  }

  /** A refusal says nothing about an earlier send, so the key decides. */
  private async onRefused(response: Response): Promise<AnyResult> {
    const operation = await this.lookUp();
    if (response.problem === 'duplicate-operation' && operation?.location !== response.body.location) {
      return conflict(await this.transport.get(String(response.body.location), this.idMember)); // it may be refunded, or another's
    }
    if (!operation) {
      if (this.unansweredSends > 0 || ['key-expired', 'payload-mismatch'].includes(response.problem)) {
        return pending(`an earlier send may still take effect; the last one got ${describe(response)}`);
      }
      return rejected(response);
    }
    const { kind, status, data } = operation;
    if (['key-expired', 'duplicate-operation'].includes(response.problem)) { // a very old key meets its own object
      const amount = this.isStep ? data.chargedAmount ?? this.request.amount : data.amount;
      let isSame = kind === this.kind && this.matches(data, amount);
      if (isSame && kind === 'refund' && this.request.amount === undefined && status === 'Completed') {
        isSame = await this.isFullyRefunded();
      }
      return isSame ? this.classify(status, data) : conflict(data);
    }
    if (response.problem === 'forbidden' && this.isKeyUsed) throw new TekilError(response);
    if (response.problem === 'payload-mismatch' || this.isKeyUsed) return conflict(data);
    // An earlier send of this request may have taken the key since the refusal. It would now be replayed.
    this.isKeyUsed = true;
    return this.send(0);
  }

  private async isFullyRefunded(): Promise<boolean> {
    const payment = await this.transport.get<Resource>(this.parent, 'operationId');
    return canonical(payment.refundedAmount) === canonical(payment.chargedAmount ?? payment.amount);
  }

  /** Where the money went must be confirmed, which an erasure can make impossible. */
  private matches(data: Json, amount: unknown): boolean {
    const { request, paymentId } = this;
    const recipient = this.kind === 'account' ? ['customerId'] : ['creditAccountId', 'destination'];
    return (request.amount === undefined || canonical(request.amount) === canonical(amount))
      && (paymentId === undefined || paymentId.toLowerCase() === data.operationId)
      && (this.isStep || recipient.every((name) => JSON.stringify(request[name] ?? null) === JSON.stringify(data[name] ?? null)))
      && IDENTIFYING.every((name) => !(name in request && name in data) || String(request[name]) === String(data[name]));
  }
}
