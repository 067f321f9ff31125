const exitCodesText = `Exit codes: 0 success, 1 invalid archive or differences found, 2 usage error or unreadable input,
130 interrupted (Ctrl-C), 141 output closed.`;

const fileText = `FILE is a path, - for stdin, or the ID of a snapshot stored on this host
(in SNAPKEEP_ARCHIVES, default SNAPKEEP_DATA/archives). Read-only; safe to run next to the server.`;

export const generalHelp = `snapkeep inspects and restores Consul snapshots from the command line, and administers Snapkeep.

  snapkeep verify FILE…          check that archives are complete and intact
  snapkeep inspect FILE          like consul snapshot inspect, with more details
  snapkeep diff A B              compare two snapshots
  snapkeep browse FILE [PREFIX]  list keys, values and records
  snapkeep drill FILE            test a restore in a temporary Consul server
  snapkeep restore FILE          replace the data of a datacenter and verify the result

  snapkeep changes               what changed from snapshot to snapshot
  snapkeep token …               API tokens: create, list, revoke
  snapkeep user …                users: list, create, reset, revoke-sessions
  snapkeep audit …               the audit log: verify, archive
  snapkeep evidence              a report of a period for auditors
  snapkeep destination …         where copies go: list, confirm
  snapkeep import FOLDER         rebuild the snapshot history from archives
  snapkeep backup FILE           back up Snapkeep to one file; --restore creates a data folder from it
  snapkeep records --to URL      move Snapkeep's database to PostgreSQL
  snapkeep key rotate            replace the instance key
  snapkeep doctor                check this installation: key, database, disk, clusters, clock
  snapkeep serve                 run the server

  snapkeep COMMAND --help        flags and examples
  snapkeep --version

${fileText}
${exitCodesText}
`;

const verifyHelp = `snapkeep verify FILE… [--format pretty|json]

Checks gzip, tar, both checksums and every record. Reports each problem with a code, a position and a description.

  --format json   one JSON object per file and line

  snapkeep verify backups/*.snap
  curl -s "$CONSUL_HTTP_ADDR/v1/snapshot" | snapkeep verify -
  snapkeep verify --format json backup.snap | jq -r '.findings[].code'

${fileText}
${exitCodesText}
`;

const inspectHelp = `snapkeep inspect FILE [--kv-details] [--kv-depth N] [--kv-filter PREFIX] [--format pretty|json|full]

  --format json   exactly what consul snapshot inspect -format=json prints
  --format full   all details as JSON
  --kv-details    sizes per key prefix
  --kv-depth N    number of path segments in a prefix (default 2)
  --kv-filter P   only keys that start with P

  snapkeep inspect backup.snap
  snapkeep inspect --kv-details --kv-depth 1 --format json backup.snap
  snapkeep inspect /opt/consul/raft/snapshots/2-13-1602222343947/state.bin

A state.bin from Consul's raft folder is read together with the meta.json next to it.

${fileText}
${exitCodesText}
`;

const diffHelp = `snapkeep diff A B [--type KIND]… [--prefix P] [--include-churn] [--values [--reveal]]
                  [--format pretty|json|jsonl]

Lists what was added (+), changed (~) and removed (-) from A to B.

  --type KIND      only records of this type: kv, services, tokens, …; can be repeated
  --prefix P       only keys that start with P
  --include-churn  also list automatic changes by Consul and records rewritten unchanged (=)
  --values         show what changed in each record; secrets appear as fingerprints
  --reveal         with --values: show secrets in plain text
  --format json    one object; jsonl: one line per difference, and a last line with the overall result

  snapkeep diff monday.snap tuesday.snap
  snapkeep diff --prefix checkout/ --values monday.snap tuesday.snap
  consul snapshot save /dev/stdout | snapkeep diff monday.snap -

Exits with 1 if there are differences.

${fileText}
${exitCodesText}
`;

const browseHelp = `snapkeep browse FILE [PREFIX] [--format pretty|json]
snapkeep browse FILE --search PATTERN [--format pretty|json]
snapkeep browse FILE --get KEY
snapkeep browse FILE --records KIND [--reveal] [--format pretty|json]

  PREFIX            list its direct children with key counts and value sizes
  --search PATTERN  search all keys: * matches anything including /, ? matches one character; otherwise a prefix
  --get KEY         print the exact bytes of a value
  --get-id KEYID    the same for keys that can't be typed, by the keyId from --format json
  --records KIND    services, tokens, policies, config-entries, …; secrets appear as fingerprints
  --reveal          show secrets in plain text

  snapkeep browse backup.snap checkout/
  snapkeep browse backup.snap --search 'checkout/*_key'
  snapkeep browse backup.snap --get checkout/db/url > url.txt
  snapkeep browse backup.snap --records tokens

${fileText}
${exitCodesText}
`;

const drillHelp = `snapkeep drill FILE [--format pretty|json] [--json]

Starts a temporary Consul server on this host, restores FILE into it, compares every record, reads a sample of keys
back and removes the server with its data. It listens on loopback only and joins no cluster. Uses CONSUL_BIN, or consul
on the PATH; use the same version as your cluster.

  --format json   one object with result, counts per type, versions and durations; short form: --json

  snapkeep drill backup.snap
  CONSUL_BIN=/opt/consul-1.21/consul snapkeep drill s-7f3k2m9qa0b1
  curl -s "$CONSUL_HTTP_ADDR/v1/snapshot" | snapkeep drill --json -

Needs free space of four times the state size in TMPDIR. Stops after SNAPKEEP_DRILL_TIMEOUT_MS (default 10 minutes).
Exits with 0 only if the restore is proven, and with 1 if there are differences or Consul rejects the archive.

${fileText}
${exitCodesText}
`;

const restoreHelp = `snapkeep restore FILE [--datacenter NAME] [--confirm NAME] [--token-after TOKEN_FILE]
                      [--safety-out FILE | --without-safety REASON] [--format pretty|json] [--json]
                      [--repair-nodes | --repair-only] [--end-sessions]

Replaces all data of a datacenter with FILE. Verifies FILE, saves a safety snapshot of the current data, sends FILE to
Consul and compares the result. Works without a Snapkeep server. Reads Consul's variables: CONSUL_HTTP_ADDR (default
http://127.0.0.1:8500), CONSUL_HTTP_TOKEN or CONSUL_HTTP_TOKEN_FILE, CONSUL_HTTP_SSL, CONSUL_CACERT, …

  --datacenter NAME        default: the agent's datacenter; short form: -dc
  --confirm NAME           confirm with the datacenter name instead of typing it
  --safety-out FILE        where to save the safety snapshot; default ./before-restore-DC-TIME.snap
  --without-safety REASON  skip the safety snapshot, if no snapshot can be taken
  --token-after FILE       management token from the snapshot, to verify the result if the current one stops working
  --repair-nodes           afterwards, give rebuilt nodes with old names their live IDs and addresses; needs node:write
  --repair-only            do only that, after an earlier restore of FILE; exits with 1 if it fails
  --end-sessions           with either: also end the sessions of the old hosts that have no TTL; needs session:write
  --format json            one object with outcome, text, verdict and counts per type; short form: --json

  snapkeep restore backup.snap
  snapkeep restore --token-after old-token -dc dc1 --confirm dc1 backup.snap

Exit codes: 0 restored and verified. 1 no data was replaced: invalid file, no leader, rejected by Consul or no safety
snapshot. 2 usage error, nothing was sent. 3 data was sent, but the datacenter doesn't provably match FILE, or
--repair-nodes failed: check it before you do anything else. 130 and 143 after Ctrl-C and SIGTERM.
`;

const recordsText = `Works on the database in SNAPKEEP_DATA, also while the server runs, and is recorded in the audit log.
Access to that folder is the only permission you need.`;

const tokenHelp = `snapkeep token create --role ROLE --name NAME [--cluster NAME [--datacenter DC]]
                      [--days N | --never] [--format text|json]
snapkeep token list [--format text|json]
snapkeep token revoke ID|NAME

Prints the new token to stdout once, and everything else to stderr. ROLE is viewer, operator, restorer, auditor,
administrator or backup. Defaults: all clusters, valid for 90 days.

  snapkeep token create --role operator --name ci
  curl -H "Authorization: Bearer $TOKEN" http://127.0.0.1:8680/api/v1/snapshots

  snapkeep token create --role backup --cluster prod --name cron-prod
  CONSUL_HTTP_ADDR=http://127.0.0.1:8680 CONSUL_HTTP_TOKEN=$TOKEN consul snapshot save backup.snap

${recordsText}
${exitCodesText}
`;

const userHelp = `snapkeep user list [--format text|json]
snapkeep user create NAME --role ROLE [--cluster NAME [--datacenter DC]] [--break-glass]
snapkeep user reset NAME                set a one-time password and end all sessions
snapkeep user reset-second-factor NAME  remove authenticator app and passkeys, e.g. after losing a phone
snapkeep user revoke-sessions NAME
snapkeep user policy [--two-factor off|secrets|everyone] [--recent MINUTES|off] [--idle MINUTES|off]
                                        show or change the sign-in policy

  snapkeep user create break-glass --role administrator --break-glass
  snapkeep user reset ada

${recordsText}
${exitCodesText}
`;

const auditHelp = `snapkeep audit verify [FILE…] [--format text|json]
snapkeep audit archive --keep-days N

verify checks the hash chain, the archive files and the anchors, and reports the first broken entry. With FILE, it
checks only those archive files. archive moves segments older than N days to archive files.

  snapkeep audit verify
  snapkeep audit verify .snapkeep/audit/*.jsonl.gz

${recordsText}
Exits with 1 if the hash chain is broken.
${exitCodesText}
`;

const destinationHelp = `snapkeep destination list [--format text|json]
snapkeep destination confirm NAME

A destination is on hold when Snapkeep finds something unexpected there: an empty folder where copies were, another
installation, or another running instance. Nothing is written or deleted there until that ends or you confirm the
location.

  snapkeep destination confirm offsite

${recordsText}
${exitCodesText}
`;

const changesHelp = `snapkeep changes [--since 24h] [--datacenter NAME] [--exit-code] [--format text|json]

Lists what changed from each snapshot to the next, the latest at the top. Below are the losses that the server last
saw, also those since the latest snapshot, and all removed keys that this snapshot lacks.

  --since SPAN    30m, 24h, 7d, 1w or a time such as 2026-07-23T03:00:00Z or …+02:00 (default 24h)
  --exit-code     exit with 1 if a snapshot shows a change, or hasn't been compared yet
  --format json   all counts by record type

  snapkeep changes --since 7d --datacenter dc1

${recordsText}
${exitCodesText}
`;

const evidenceHelp = `snapkeep evidence [--from DAY] [--to DAY] [--cluster NAME] [--datacenter NAME] [--format html|json]

Writes a report of a period for auditors: the verdict and its exceptions, then rules, runs, copies, drills, restores,
losses, critical alerts, and who can restore, delete or download snapshots. The audit log records the
SHA-256 of the report.

  --from, --to    first and last day, in UTC, such as 2026-10-01. Default: the previous quarter, but nothing before
                  the installation
  --reviewer      name for the signature
  --note          text for the end of the report

  snapkeep evidence --from 2026-10-01 --to 2026-12-31 > evidence.html

${recordsText}
${exitCodesText}
`;

const importHelp = `snapkeep import FOLDER|FILE [--cluster NAME] [--format text|json]
snapkeep import agent.json [--dry-run] [--reduce-backups] [--cluster NAME] [--format text|json]

Rebuilds the snapshot history from archives. Every valid archive in FOLDER and its subfolders is imported, whatever its
name, also from inside of gzip and tar files; all other files are reported. FOLDER can be the archive folder itself: its
archives keep their location and ID. Archives that are already in the history are skipped, so you can run it again.

  --cluster NAME  cluster the archives belong to (default "imported")

  snapkeep import /mnt/backup/archives --cluster prod-eu

From a Consul Enterprise snapshot agent configuration, creates a cluster (default name "consul"), a schedule and
retention rules, and reports what was done with each setting.

  --dry-run         show the result, with old and new values, without changing anything
  --reduce-backups  for an existing cluster: accept fewer snapshots, later alerts, other addresses or destination settings

${recordsText}
Exits with 1 if there is no archive, or if one is invalid or unreadable. Valid archives are still imported. With a
configuration, exits with 1 if it needs --reduce-backups, or if a storage or a login can't be taken over.
${exitCodesText}
`;

const backupHelp = `snapkeep backup FILE [--without-archives]
snapkeep backup --restore FILE [--rehearsal] [--without-archives]
snapkeep backup --restore DESTINATION [--rehearsal] [--recovery-key FILE] [--installation NAME] [--at TIME]

Writes the database, archived audit entries, the instance key and all archives to FILE (tar). Works while the server
runs. An existing FILE is replaced only after the new one is complete. --restore creates the folder SNAPKEEP_DATA.

DESTINATION is a destination of Snapkeep: a folder, s3://bucket/prefix/ or azure://account/container/prefix/. Its latest
complete backup is restored. Archives are downloaded when they are needed. Credentials, region and endpoint come from AWS_*
and AZURE_STORAGE_* variables.

  --rehearsal         for a test beside production: it runs no schedules, sends nothing, and only reads destinations and Consul
  --without-archives  skip the archives, which make up most of the size
  --recovery-key      file with the key of the recovery kit, if the destination is encrypted
  --installation      whose backup to restore, as the command names it. Default: the one that last used the destination
  --at                restore the latest backup up to this time in UTC, such as "2026-12-24 03:10"

  snapkeep backup /mnt/backup/snapkeep.tar
  SNAPKEEP_DATA=/var/lib/snapkeep snapkeep backup --restore /mnt/backup/snapkeep.tar
  SNAPKEEP_DATA=/var/lib/snapkeep snapkeep backup --restore s3://acme-consul/snapkeep/

FILE contains all secrets of your clusters and lets anyone sign in as any user. Protect it like the data folder. A key
set through SNAPKEEP_SECRET is not included. Store it separately.

Exits with 1 if archives are missing from the archive folder. An existing FILE then stays, beside FILE.incomplete.
${exitCodesText}
`;

const recordsHelp = `snapkeep records --to postgresql://USER:PASSWORD@HOST/DATABASE

Moves Snapkeep's database from the file in SNAPKEEP_DATA to PostgreSQL 15 or later. Stop the server first. DATABASE has to
exist and to be empty. The next start uses it, but only if every row arrived and the audit log verifies as before. The file
stays unchanged. Snapkeep doesn't back up a PostgreSQL database: schedule pg_dump.

  SNAPKEEP_DATA=/var/lib/snapkeep snapkeep records --to postgresql://snapkeep:secret@db.example.com/snapkeep

${exitCodesText}
`;

const keyHelp = `snapkeep key rotate

Replaces the instance key, encrypts all stored secrets again, and ends all sessions. Stop the server first, on all hosts.
Afterwards, it lists the backups that need the old key, and the secrets to replace. If it is interrupted, run it again.

With secret.key, it creates the new key. With SNAPKEEP_SECRET, supply it as SNAPKEEP_NEW_SECRET or
SNAPKEEP_NEW_SECRET_FILE, and then start the server with that value as SNAPKEEP_SECRET.

  SNAPKEEP_DATA=/var/lib/snapkeep snapkeep key rotate
  openssl rand -base64 32 > new.key && SNAPKEEP_NEW_SECRET_FILE=new.key snapkeep key rotate

${exitCodesText}
`;

const doctorHelp = `snapkeep doctor [--json]

Checks the installation in SNAPKEEP_DATA, whether or not the server runs: data folder, server, database, key, disk
space, and the leader, token and clock of each cluster. Doesn't change anything.

  SNAPKEEP_DATA=/var/lib/snapkeep snapkeep doctor

Exits with 1 if a check fails (✗).
${exitCodesText}
`;

const serveHelp = `snapkeep serve [--port N] [--host ADDRESS]

Runs the server until it is stopped.

  --port N         port to listen on (default SNAPKEEP_PORT, else 8680)
  --host ADDRESS   address to listen on (default SNAPKEEP_HOST, else 127.0.0.1); 0.0.0.0 for all

All other settings are environment variables: SNAPKEEP_DATA, SNAPKEEP_SETTINGS, CONSUL_HTTP_ADDR, …
`;

export const helpTexts = {
  doctor: doctorHelp,
  serve: serveHelp,
  backup: backupHelp,
  records: recordsHelp,
  key: keyHelp,
  restore: restoreHelp,
  destination: destinationHelp,
  changes: changesHelp,
  evidence: evidenceHelp,
  import: importHelp,
  token: tokenHelp,
  user: userHelp,
  audit: auditHelp,
  verify: verifyHelp,
  inspect: inspectHelp,
  diff: diffHelp,
  browse: browseHelp,
  drill: drillHelp,
};
