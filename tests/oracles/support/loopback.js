// Starts and stops the tests' servers, each on a free port of 127.0.0.1.
import { once } from 'node:events';
import { atEnd } from './cleanup.js';

export const HOST = '127.0.0.1';

/** Listens until the tests end, and returns the port. */
export async function listen(server) {
  const sockets = new Set();
  server.on('connection', (socket) => sockets.add(socket));
  atEnd(() => {
    server.close();
    sockets.forEach((socket) => socket.destroy());
  });
  await once(server.listen(0, HOST), 'listening');
  return server.address().port;
}
