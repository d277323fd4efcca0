// Single HTTP requests, and the pauses between them. Redirects are not followed: they could get the API key.
import type { Json } from './bodies.js';

export interface Response {
  status: number;
  headers: { get(name: string): string | null };
  body: Json;
  /** The name of Tekil's error, such as "key-expired". Empty for any other response, such as a proxy's. */
  problem: string;
}

export const isRefusal = ({ problem, status }: Response) => problem !== '' && status < 500 && ![408, 429].includes(status);

export function describe({ status, headers, body, problem }: Response): string {
  const detail = problem ? `${problem}: ${body.detail}` : 'unexpected response';
  return `${status} ${detail} (Request-Id: ${headers.get('Request-Id') ?? 'none'})`;
}

/** A read failed. `response` is absent if none arrived. */
export class TekilError extends Error {
  override readonly name = 'TekilError';
  readonly response?: Response;

  constructor(cause: Response | string) {
    super(typeof cause === 'string' ? cause : describe(cause));
    if (typeof cause !== 'string') this.response = cause;
  }
}

export class Backoff {
  readonly #deadlineMs: number;
  #pauseSeconds = 0.1;

  constructor(waitSeconds: number) {
    this.#deadlineMs = performance.now() + 1000 * waitSeconds;
  }

  remainingSeconds(): number {
    return Math.max(0, this.#deadlineMs - performance.now()) / 1000;
  }

  /** Sleeps until the next attempt, or returns false if there is no time for one. */
  async pause(response?: Response): Promise<boolean> {
    const asked = Number(response?.headers.get('Retry-After')) || 0;
    const seconds = Math.max(asked, this.#pauseSeconds * (0.5 + Math.random() / 2));
    if (seconds >= this.remainingSeconds()) return false;
    await new Promise((resolve) => setTimeout(resolve, 1000 * seconds));
    this.#pauseSeconds = Math.min(2 * this.#pauseSeconds, 5);
    return true;
  }
}

function parseObject(text: string): Json {
  try {
    const parsed = JSON.parse(text);
    return parsed && typeof parsed === 'object' && !Array.isArray(parsed) ? parsed : {};
  } catch {
    return {};
  }
}

export class Transport {
  readonly #url: string;
  readonly #apiKey: string;
  readonly #timeoutSeconds: number;

  constructor(url: string, apiKey: string, timeoutSeconds: number) {
    if (!/^https?:\/\/[^\s/?#@]+(\/[^\s?#]*)?$/.test(url)) throw new TypeError('the URL must look like https://pay.example');
    if (!/^[!-~]+$/.test(apiKey ?? '')) throw new TypeError('the API key is empty or has an invalid character');
    this.#url = url.replace(/\/+$/, '');
    this.#apiKey = apiKey;
    this.#timeoutSeconds = timeoutSeconds;
  }

  /** A response without `member` counts as an error, because it is not Tekil's. */
  async get<T>(path: string, member?: string): Promise<T> {
    const response = await this.#send('GET', path, undefined, {}, this.#timeoutSeconds);
    const { status, body } = response;
    if (status !== 200 || Object.keys(body).length === 0 || (member && body[member] == null)) throw new TekilError(response);
    return body as T;
  }

  post(path: string, quotedKey: string, body: string, waitSeconds: number): Promise<Response> {
    const headers = { 'Content-Type': 'application/json', 'Idempotency-Key': quotedKey, Prefer: `wait=${waitSeconds}` };
    return this.#send('POST', path, body, headers, waitSeconds + this.#timeoutSeconds);
  }

  async #send(method: string, path: string, content: string | undefined, headers: object, seconds: number): Promise<Response> {
    if (!path.startsWith('/')) throw new TekilError(`${path} is not a path`);
    const timeout = new AbortController();
    const timer = setTimeout(() => timeout.abort(), 1000 * seconds);
    try {
      const response = await fetch(this.#url + path, {
        method,
        body: content,
        headers: { Authorization: `Bearer ${this.#apiKey}`, ...headers },
        redirect: 'manual',
        signal: timeout.signal,
      });
      const body = parseObject(await response.text());
      const name = /^\/problems\/(.+)$/.exec(String(body.type));
      const problem = name && body.status === response.status && 'retry' in body ? name[1] : '';
      return { status: response.status, headers: response.headers, body, problem };
    } catch (error) {
      throw new TekilError(`no response: ${(error as Error).cause ?? error}`);
    } finally {
      clearTimeout(timer);
    }
  }
}
