// A private CA and its certificates, made with openssl for one test run.
import { execFileSync } from 'node:child_process';

function newCertificate(path, name, options) {
  const files = { certificate: `${path}.pem`, key: `${path}.key` };
  execFileSync('openssl', ['req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-noenc',
    '-days', '1', '-subj', `/CN=${name}`, '-keyout', files.key, '-out', files.certificate, ...options],
  { stdio: 'pipe' });
  return files;
}

/** The names of all files start with `path`. */
export function newAuthority(path, name) {
  const { certificate, key } = newCertificate(path, name, []);
  const issue = (subject, ...extensions) => newCertificate(`${path}-${subject}`, subject, [
    '-CA', certificate, '-CAkey', key,
    ...['basicConstraints=critical,CA:FALSE', ...extensions].flatMap((extension) => ['-addext', extension]),
  ]);
  return { certificate, issue };
}
