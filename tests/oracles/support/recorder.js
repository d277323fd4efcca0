// A provider's address that records each request, and keeps Tekil's apart from those of an official package.
import http from 'node:http';
import https from 'node:https';
import { buffer } from 'node:stream/consumers';
import { HOST, listen } from './loopback.js';

/** In place of a response: closes the connection. */
export const DROP = Symbol('drop');

const isFromSdk = (headers) => 'x-stripe-client-user-agent' in headers || 'x-iyzi-client-version' in headers;

/** `respond` gets each of Tekil's requests, and returns `{ status, headers, body }` or DROP. */
export async function startRecorder(respond, tls) {
  const fromTekil = [];
  const fromSdk = [];
  const server = tls ? https.createServer(tls) : http.createServer();
  server.on('request', async (incoming, outgoing) => {
    const { method, url, headers, socket } = incoming;
    const [path, query = ''] = url.split('?');
    const body = (await buffer(incoming)).toString();
    const request = { method, url, path, query, headers, body, clientName: socket.getPeerCertificate?.().subject.CN };
    (isFromSdk(headers) ? fromSdk : fromTekil).push(request);
    const response = isFromSdk(headers) ? { body: {} } : await respond(request);
    if (response === DROP) {
      socket.destroy();
      return;
    }
    outgoing.writeHead(response.status ?? 200, { 'Content-Type': 'application/json', ...response.headers });
    outgoing.end(JSON.stringify(response.body));
  });
  const port = await listen(server);
  return { url: `${tls ? 'https' : 'http'}://${HOST}:${port}`, port, fromTekil, fromSdk };
}
