import { Button } from "@mantine/core";
import { ModalFooter } from "#app/_ui/modal-footer.tsx";
import type { OneTimePassword } from "#core/access/contract.ts";
import { OneTimeSecret } from "./one-time-secret.tsx";

/** For a new user and after a password reset. */
export function PasswordShown({ made, onClose }: { made: OneTimePassword; onClose: () => void }) {
  return (
    <>
      <OneTimeSecret label="One-time password" text={made.password}>
        {`Send it to ${made.name} over a private channel. It works once, and they then choose their own password.`}
      </OneTimeSecret>
      <ModalFooter>
        <Button variant="primary" onClick={onClose} data-autofocus>
          Done
        </Button>
      </ModalFooter>
    </>
  );
}
