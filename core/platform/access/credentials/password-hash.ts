import { randomBytes, scrypt, timingSafeEqual } from "node:crypto";
import { createTurns } from "#core/kernel/concurrency/turns.ts";

/** scrypt's parameters, with N = 2^ln. A hash takes 128 · N · r bytes of memory, and time in proportion to N · r · p. */
export type ScryptCost = { ln: number; r: number; p: number };

/** One of OWASP's five equivalent settings. It takes 16 MB, where the first one takes 128 MB. */
const owaspCost: ScryptCost = { ln: 14, r: 8, p: 5 };
/** The cost of stored hashes in the form `salt:key`. */
const formerCost: ScryptCost = { ln: 14, r: 16, p: 1 };
const keyBytes = 64;
const memoryBytesMax = 64 * 2 ** 20;

export type PasswordHasher = ReturnType<typeof createPasswordHasher>;

/**
 * Computes one hash at a time, so that many sign-ins at once neither add up in memory nor take the threads that read
 * and write archives.
 */
export function createPasswordHasher(cost: ScryptCost = owaspCost) {
  const prefix = `$scrypt$ln=${cost.ln},r=${cost.r},p=${cost.p}$`;
  const turns = createTurns();

  function deriveKeyQueued(password: string, salt: string, using: ScryptCost): Promise<Buffer> {
    return turns.inTurn(() => deriveScryptKey(password, salt, using));
  }

  return {
    isCurrent: (hash: string): boolean => hash.startsWith(prefix),

    async hash(password: string): Promise<string> {
      const salt = randomBytes(16).toString("hex");
      return `${prefix}${salt}$${(await deriveKeyQueued(password, salt, cost)).toString("hex")}`;
    },

    async verify({ hash, password }: { hash: string; password: string }): Promise<boolean> {
      const stored = parseHash(hash);
      if (stored === null) return false;
      if (timingSafeEqual(await deriveKeyQueued(password, stored.salt, stored.cost), stored.key)) return true;
      // An unknown name costs a current hash. A faster refusal would reveal that this name exists.
      const p = Math.round(cost.p * (1 - computeScryptWork(stored.cost) / computeScryptWork(cost)));
      if (p > 0) await deriveKeyQueued(password, stored.salt, { ...cost, p });
      return false;
    },
  };
}

const computeScryptWork = ({ ln, r, p }: ScryptCost): number => 2 ** ln * r * p;

function deriveScryptKey(password: string, salt: string, { ln, r, p }: ScryptCost): Promise<Buffer> {
  const options = { N: 2 ** ln, r, p, maxmem: memoryBytesMax };
  return new Promise((resolve, reject) => {
    scrypt(password.normalize("NFKC"), salt, keyBytes, options, (error, key) =>
      error === null ? resolve(key) : reject(error),
    );
  });
}

function parseHash(hash: string): { cost: ScryptCost; salt: string; key: Buffer } | null {
  const match = /^(?:\$scrypt\$ln=(\d+),r=(\d+),p=(\d+)\$)?([0-9a-f]{32})[$:]([0-9a-f]{128})$/.exec(hash);
  if (match === null) return null;
  const [, ln, r, p, salt = "", key = ""] = match;
  const cost = ln === undefined ? formerCost : { ln: Number(ln), r: Number(r), p: Number(p) };
  return { cost, salt, key: Buffer.from(key, "hex") };
}
