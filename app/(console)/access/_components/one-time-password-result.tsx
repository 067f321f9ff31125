import type { OneTimePassword } from "#core/platform/access/contract.ts";
import { DoneFooter } from "./done-footer.tsx";
import { OneTimeSecret } from "./one-time-secret.tsx";

/** For a new user and after a password reset. */
export function OneTimePasswordResult({ made, onClose }: { made: OneTimePassword; onClose: () => void }) {
  return (
    <>
      <OneTimeSecret label="One-time password" text={made.password}>
        {`Send it to ${made.name} over a private channel. It works once, and they then choose their own password.`}
      </OneTimeSecret>
      <DoneFooter onClose={onClose} />
    </>
  );
}
