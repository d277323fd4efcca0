// A real tekild on a temporary workspace, and its administration commands.
import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { atEnd } from './cleanup.js';
import { HOST } from './loopback.js';

const TEKILD = join(process.env.TEKIL_BIN, 'tekild');

export class Engine {
  #directory = mkdtempSync(join(tmpdir(), 'tekil-oracles-'));
  #process;
  #exited;
  workspace = join(this.#directory, 'workspace');
  url;

  constructor() {
    chmodSync(this.#directory, 0o755); // as root, PostgreSQL runs under another account
    atEnd(() => this.#stop());
  }

  async start() {
    const ports = ['--listen', `${HOST}:0`, '--admin-listen', `${HOST}:0`];
    this.#process = spawn(TEKILD, ['run', '--workspace', this.workspace, ...ports]);
    this.#exited = once(this.#process, 'exit');
    const log = text(this.#process.stderr);
    const ready = await Promise.race([once(createInterface(this.#process.stdout), 'line'), log]);
    assert.ok(Array.isArray(ready), `tekild did not start: ${ready}`);
    this.url = `http://${HOST}:${new URL(JSON.parse(ready[0]).http).port}`;
  }

  async #stop() {
    this.#process?.kill();
    await this.#exited;
    rmSync(this.#directory, { recursive: true });
  }

  /** A new path in the temporary directory. */
  newPath() {
    return join(this.#directory, randomUUID());
  }

  secretFile(content) {
    const path = this.newPath();
    writeFileSync(path, `${content}\n`, { mode: 0o600 });
    return path;
  }

  /** Runs a tekild command on the workspace, whatever its exit code. */
  run(...args) {
    return new Promise((resolve) => {
      execFile(TEKILD, [...args, '--workspace', this.workspace], (error, stdout, stderr) =>
        resolve({ exitCode: error ? error.code : 0, stdout, stderr }));
    });
  }

  /** Runs a command that must succeed, and returns its JSON result. */
  async command(...args) {
    const { exitCode, stdout, stderr } = await this.run(...args, '--json');
    assert.equal(exitCode, 0, `tekild ${args.join(' ')}: ${stdout}${stderr}`);
    return JSON.parse(stdout.trim().split('\n').at(-1));
  }

  /** Returns the provider's name. Each test adds its own, so that no circuit breaker is shared. */
  async addProvider({ kind, url, secret, options = [] }) {
    assert.equal(new URL(url).hostname, HOST); // without a URL, tekild would use the live API
    const name = `${kind}-${randomUUID().slice(0, 8)}`;
    await this.command('admin', 'provider', 'add', '--name', name, '--kind', kind, '--url', url,
      '--secret-file', this.secretFile(secret), ...options);
    return name;
  }
}
