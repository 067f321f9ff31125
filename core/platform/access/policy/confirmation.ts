import type { Database, Tx } from "#core/engine/db/index.ts";
import { createConflictError, createFieldError, createNotFoundError } from "#core/kernel/errors.ts";
import type { UserCaller } from "#core/kernel/operations/operation.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import type { ConfirmationView, SignInProof } from "../contract.ts";
import type { Passkeys } from "../credentials/passkeys.ts";
import type { Passwords } from "../credentials/passwords.ts";
import { type SecondFactor, wrongCodeText, wrongRecoveryCodeText } from "../credentials/second-factor.ts";
import type { Throttle } from "../sign-in/throttle.ts";
import type { AccessStore } from "../store.ts";
import { toSignInMethods } from "../users/users.ts";
import { needsTwoFactor, type SignInPolicyService } from "./policy.ts";

/** Lets a local user prove their identity again within a session. Users of the identity provider sign in there. */
export function createConfirmation(deps: {
  db: Database;
  store: AccessStore;
  clock: Clock;
  policy: SignInPolicyService;
  throttle: Throttle;
  passwords: Passwords;
  secondFactor: SecondFactor;
  passkeys: Passkeys;
  provider: string | null;
}) {
  const { db, store, passwords, secondFactor, passkeys } = deps;

  async function get({ userId, name, grants, lacks }: UserCaller): Promise<ConfirmationView> {
    const user = await store.findUser(userId);
    if (user === null) throw createNotFoundError("person");
    const methods = toSignInMethods(user, deps.provider);
    const needsPasskey = methods.passkeys > 0 && needsTwoFactor(await deps.policy.read(), grants);
    return {
      userId,
      name,
      lacks: lacks ?? null,
      // A password only counts where it is also enough to sign in.
      password: methods.password && !methods.code && !needsPasskey,
      code: methods.code,
      passkey: methods.passkeys > 0 && passkeys.support.available,
      provider: methods.provider,
    };
  }

  async function verifyProof(userId: string, proof: SignInProof): Promise<boolean> {
    switch (proof.with) {
      case "password":
        return passwords.verify(userId, proof.text);
      case "code":
        return db.transaction((tx) => secondFactor.consumeCode(userId, proof.text, tx));
      case "recovery code":
        return db.transaction((tx) => secondFactor.consumeRecoveryCode(userId, proof.text, tx));
      case "passkey":
        return (await passkeys.finishSignIn(proof.response).catch(() => null))?.userId === userId;
      default:
        return proof satisfies never;
    }
  }

  async function recordConfirmation({ sessionId }: UserCaller, isTwoFactor: boolean, tx?: Tx): Promise<void> {
    const now = new Date(deps.clock.nowMs());
    await store.changeSession(
      sessionId,
      now,
      { confirmedAt: now, ...(isTwoFactor ? { twoFactor: true } : {}) },
      tx,
    );
  }

  return {
    get,

    /** The user has just set up an authenticator app or a passkey, and has used it for that. */
    noteEnrollment: (caller: UserCaller, tx: Tx): Promise<void> => recordConfirmation(caller, true, tx),

    /** @throws AppError `invalid_input` for a wrong proof, `rate_limited` after five of them. */
    async confirm(caller: UserCaller, proof: SignInProof): Promise<void> {
      if (proof.with === "password" && !(await get(caller)).password)
        throw createConflictError("A password isn't enough for this account. Use two-factor authentication.");
      // By session instead of address: a stolen session gains nothing from many addresses, and blocks no other session.
      const markSucceeded = deps.throttle.countAttemptOrThrow(
        `confirm ${caller.sessionId}`,
        caller.sessionId,
        true,
      );
      if (!(await verifyProof(caller.userId, proof)))
        throw createFieldError("proof", wrongProofTexts[proof.with]);
      markSucceeded();
      await recordConfirmation(caller, proof.with !== "password");
    },
  };
}

const wrongProofTexts: Record<SignInProof["with"], string> = {
  password: "The password is wrong.",
  code: wrongCodeText,
  "recovery code": wrongRecoveryCodeText,
  passkey: "This passkey was not accepted. Use a passkey of this account.",
};
