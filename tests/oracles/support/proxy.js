// An HTTP CONNECT proxy that demands a login, and leads to one loopback port only.
import http from 'node:http';
import net from 'node:net';
import { pipeline } from 'node:stream';
import { HOST, listen } from './loopback.js';

/** `statuses` lists the status of each response to CONNECT. */
export async function startProxy(login, targetPort) {
  const statuses = [];
  const server = http.createServer().on('connect', ({ url, headers }, client) => {
    const isSignedIn = headers['proxy-authorization'] === `Basic ${Buffer.from(login).toString('base64')}`;
    const status = !isSignedIn ? 407 : url === `${HOST}:${targetPort}` ? 200 : 403;
    statuses.push(status);
    client.on('error', () => client.destroy());
    client.write(`HTTP/1.1 ${status} ${http.STATUS_CODES[status]}\r\n\r\n`);
    if (status === 200) pipeline(client, net.connect(targetPort, HOST), client, () => client.destroy());
    else client.end();
  });
  return { url: `http://${HOST}:${await listen(server)}`, statuses };
}
