// The part of Node.js that the client uses, so that it builds without a package registry.
declare module 'node:crypto' {
  interface Hmac {
    update(data: string | Uint8Array): Hmac;
    digest(encoding: 'base64'): string;
  }
  export function createHmac(algorithm: string, key: Uint8Array): Hmac;
  export function timingSafeEqual(one: Uint8Array, other: Uint8Array): boolean;
}
