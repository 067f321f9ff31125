import { createHash, randomBytes } from "node:crypto";
import { symmetricDecrypt, symmetricEncrypt } from "better-auth/crypto";
import { Secret, TOTP } from "otpauth";
import { encode } from "uqr";
import type { Tx } from "#core/engine/db/index.ts";
import { type AppError, createConflictError, createFieldError } from "#core/kernel/errors.ts";
import { quoteForShell } from "#core/kernel/text/format-text.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import type { TotpBegun } from "../contract.ts";
import type { Auth } from "../sign-in/auth.ts";
import { type AccessStore, userKeys } from "../store.ts";
import { generateRandomText } from "./one-time-password.ts";

/** The defaults of authenticator apps. */
const totpDefaults = { algorithm: "SHA1", digits: 6, period: 30 } as const;
const secretBytes = 20;
const recoveryCodeCount = 10;
/** The library's prefix for secrets in base 32. */
const secretMark = "base32:";

type StoredApp = { userId: string; secret: string; backupCodes: string };
export type SecondFactor = ReturnType<typeof createSecondFactor>;

/**
 * Sets up authenticator apps. The rows have the format of the sign-in library, which asks for codes and counts wrong
 * ones. It only sees hashes of recovery codes.
 */
export function createSecondFactor(deps: { auth: Auth; store: AccessStore; clock: Clock; label: string }) {
  const { auth, store, clock } = deps;
  const loadEncryptionKey = async () => (await auth.$context).secretConfig;
  const encrypt = async (data: string) => symmetricEncrypt({ key: await loadEncryptionKey(), data });
  /** @returns null if another instance key has encrypted it. */
  const decryptOrNull = async (data: string) =>
    symmetricDecrypt({ key: await loadEncryptionKey(), data }).catch(() => null);
  const createTotp = (secret: string, name = "") =>
    new TOTP({ ...totpDefaults, issuer: deps.label, label: name, secret: Secret.fromBase32(secret) });

  /** The app stays in force after its key is lost, because otherwise a password alone would sign in. */
  async function decryptOrThrow(row: StoredApp, field: "secret" | "backupCodes", tx?: Tx): Promise<string> {
    const text = await decryptOrNull(row[field]);
    if (text !== null) return text;
    const name = (await store.findUser(row.userId, tx))?.username ?? "NAME";
    throw createConflictError(
      `Snapkeep can't check this code, because your authenticator app and recovery codes were set up with an instance key that is lost. Ask an administrator to run "snapkeep user reset-second-factor ${quoteForShell(name)}" on the Snapkeep host.`,
    );
  }

  /** @returns the time step that this code belongs to, now or half a minute to either side; null for none. */
  async function findCodeTimeStep(row: StoredApp, code: string, tx?: Tx): Promise<number | null> {
    const secret = (await decryptOrThrow(row, "secret", tx)).slice(secretMark.length);
    const timestamp = clock.nowMs();
    const delta = createTotp(secret).validate({ token: code, timestamp, window: 1 });
    return delta === null ? null : TOTP.counter({ period: totpDefaults.period, timestamp }) + delta;
  }

  /** If the same or an older code is used twice, only the first call returns true. Needs an open transaction. */
  async function consumeTimeStep(userId: string, step: number, tx: Tx): Promise<boolean> {
    const last = Number((await store.readSetting(userKeys.totpStep(userId), tx)) ?? -1);
    if (step <= last) return false;
    await store.writeSetting(userKeys.totpStep(userId), String(step), tx);
    return true;
  }

  async function generateRecoveryCodes(): Promise<{ shown: string[]; encrypted: string }> {
    const plainCodes = Array.from(
      { length: recoveryCodeCount },
      () => `${generateRandomText(5)}-${generateRandomText(5)}`,
    );
    return { shown: plainCodes, encrypted: await encrypt(JSON.stringify(plainCodes.map(hashRecoveryCode))) };
  }

  async function findEnabledApp(userId: string, tx?: Tx) {
    const row = await store.findTwoFactor(userId, tx);
    return row === null || row.verified === false ? null : row;
  }

  async function readRecoveryCodes(userId: string, tx?: Tx): Promise<unknown[]> {
    const row = await findEnabledApp(userId, tx);
    return parseCodes(row && (await decryptOrThrow(row, "backupCodes", tx)));
  }

  return {
    findCodeTimeStep,
    consumeTimeStep,
    findEnabledApp,

    /** @returns whether this is an unused code of the user's app. It is used afterwards. */
    async consumeCode(userId: string, code: string, tx: Tx): Promise<boolean> {
      const row = await findEnabledApp(userId, tx);
      const step = row === null ? null : await findCodeTimeStep(row, code, tx);
      return step !== null && consumeTimeStep(userId, step, tx);
    },

    /** The same for a recovery code. */
    async consumeRecoveryCode(userId: string, code: string, tx: Tx): Promise<boolean> {
      const codes = await readRecoveryCodes(userId, tx);
      const remainingCodes = codes.filter((hash) => hash !== hashRecoveryCode(code));
      if (remainingCodes.length === codes.length) return false;
      await store.confirmTwoFactor(userId, await encrypt(JSON.stringify(remainingCodes)), tx);
      return true;
    },

    /** The library would fail on unreadable codes without a reason. @throws AppError `conflict` */
    async assertRecoveryCodesReadable(row: StoredApp): Promise<void> {
      await decryptOrThrow(row, "backupCodes");
    },

    /** Codes of a lost key don't count. A user with a passkey still needs the account's page, to replace the app. */
    async countRecoveryCodes(userId: string): Promise<number> {
      const row = await findEnabledApp(userId);
      return parseCodes(row && (await decryptOrNull(row.backupCodes))).length;
    },

    /** @throws AppError `conflict` if an app is already set up. It must be disabled first. */
    async beginAppSetup(userId: string, name: string, tx: Tx): Promise<TotpBegun> {
      if ((await findEnabledApp(userId, tx)) !== null) {
        throw createConflictError("An authenticator app is already set up.");
      }
      const secret = new Secret({ buffer: new Uint8Array(randomBytes(secretBytes)).buffer }).base32;
      const encrypted = await encrypt(`${secretMark}${secret}`);
      const row = { id: generateRandomText(24), userId, secret: encrypted, backupCodes: await encrypt("[]") };
      await store.replaceWithUnverifiedTwoFactor(row, tx);
      const uri = createTotp(secret, name).toString();
      return { secret, uri, qr: toQrPath(uri) };
    },

    /** @returns the recovery codes, shown once. @throws AppError `invalid_input` for a wrong code. */
    async confirmAppSetup(userId: string, code: string, tx: Tx): Promise<string[]> {
      const row = await store.findTwoFactor(userId, tx);
      if (row === null || row.verified !== false) {
        throw createConflictError("The setup has expired. Start again.");
      }
      const step = await findCodeTimeStep(row, code, tx);
      if (step === null || !(await consumeTimeStep(userId, step, tx))) throw createWrongCodeError();
      const codes = await generateRecoveryCodes();
      await store.confirmTwoFactor(userId, codes.encrypted, tx);
      await store.changeUser(userId, { twoFactorEnabled: true }, tx);
      return codes.shown;
    },

    async renewRecoveryCodes(userId: string, tx: Tx): Promise<string[]> {
      if ((await findEnabledApp(userId, tx)) === null) {
        throw createConflictError("No authenticator app is set up.");
      }
      const codes = await generateRecoveryCodes();
      await store.confirmTwoFactor(userId, codes.encrypted, tx);
      return codes.shown;
    },

    async remove(userId: string, tx: Tx): Promise<void> {
      await store.removeTwoFactor(userId, tx);
      await store.changeUser(userId, { twoFactorEnabled: false }, tx);
    },
  };
}

function parseCodes(json: string | null): unknown[] {
  const codes: unknown = JSON.parse(json ?? "[]");
  return Array.isArray(codes) ? codes : [];
}

export const wrongRecoveryCodeText = "This code is wrong or has already been used. Each code works once.";
export const wrongCodeText = `${wrongRecoveryCodeText} If new codes fail, too, check the clocks of your device and the Snapkeep host.`;

function createWrongCodeError(): AppError {
  return createFieldError("code", wrongCodeText);
}

/** Ignores capitals, spaces and dashes. */
export function hashRecoveryCode(text: string): string {
  const bare = text.toLowerCase().replace(/[^a-z0-9]/g, "");
  return createHash("sha256").update(`recovery code ${bare}`).digest("hex");
}

/** The dark squares as a single path, with one rectangle per horizontal run. */
function toQrPath(text: string): TotpBegun["qr"] {
  const { data, size } = encode(text, { ecc: "M", border: 4 });
  const runs = data.flatMap((row, y) =>
    row
      .map((dark, x) => {
        if (!dark || row[x - 1] === true) return null;
        const end = row.indexOf(false, x);
        return `M${x} ${y}h${(end < 0 ? size : end) - x}v1H${x}z`;
      })
      .filter((path) => path !== null),
  );
  return { size, path: runs.join("") };
}
