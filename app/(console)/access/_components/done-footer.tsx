import { Button } from "@mantine/core";
import { ModalFooter } from "#app/_ui/dialogs/modal-footer.tsx";

/** Closes a dialog that shows a new secret. */
export function DoneFooter({ onClose }: { onClose: () => void }) {
  return (
    <ModalFooter>
      <Button variant="primary" onClick={onClose} data-autofocus>
        Done
      </Button>
    </ModalFooter>
  );
}
