// Verification of webhooks in the Standard Webhooks format.
import { createHmac, timingSafeEqual } from 'node:crypto';
import type { TekilEvent } from './bodies.js';

const TOLERANCE_SECONDS = 300;

/** The headers of a fetch Request, or of node:http and Express. */
type RequestHeaders = { get(name: string): string | null } | Record<string, string | string[] | undefined>;

/** The request is not from Tekil, or is too old. Respond with 400. */
export class InvalidWebhook extends Error {
  override readonly name = 'InvalidWebhook';
}

function headerOf(headers: RequestHeaders, name: string): string {
  if (typeof headers.get === 'function') return headers.get(name) ?? '';
  return String(Object.entries(headers).find(([other]) => other.toLowerCase() === name)?.[1] ?? '');
}

function bytesOf(body: unknown): Uint8Array {
  if (typeof body === 'string') return new TextEncoder().encode(body);
  if (ArrayBuffer.isView(body)) return new Uint8Array(body.buffer, body.byteOffset, body.byteLength);
  if (body instanceof ArrayBuffer) return new Uint8Array(body);
  throw new TypeError('Pass the raw body as a Buffer or a string, not parsed JSON: the signature covers those bytes');
}

/** Returns the event with its `id`. Delivery is at least once, so skip an id that you have handled. */
export function verifyWebhook(secret: string, headers: RequestHeaders, rawBody: string | Uint8Array | ArrayBuffer): TekilEvent {
  const body = bytesOf(rawBody);
  if (!/^whsec_[A-Za-z0-9+/]{4,}={0,2}$/.test(secret)) throw new TypeError('a webhook secret is whsec_ followed by Base64');
  const [id, timestamp, signatures] = ['id', 'timestamp', 'signature'].map((name) => headerOf(headers, `webhook-${name}`));
  if (!/^\d{1,12}$/.test(timestamp) || Math.abs(Date.now() / 1000 - Number(timestamp)) > TOLERANCE_SECONDS) {
    throw new InvalidWebhook('the timestamp is missing, or more than five minutes off');
  }
  const key = Uint8Array.from(atob(secret.slice('whsec_'.length)), (character) => character.charCodeAt(0));
  const digest = createHmac('sha256', key).update(`${id}.${timestamp}.`).update(body).digest('base64');
  const [expected, ...given] = [`v1,${digest}`, ...signatures.split(' ')].map((text) => new TextEncoder().encode(text));
  if (!given.some((signature) => signature.length === expected.length && timingSafeEqual(signature, expected))) {
    throw new InvalidWebhook('no signature matches. Pass the raw body, and check the secret');
  }
  return { ...JSON.parse(new TextDecoder().decode(body)), id };
}
