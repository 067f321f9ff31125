"use client";
import { Button } from "@mantine/core";
import { IconDownload } from "@tabler/icons-react";
import { CopyButton } from "#app/_ui/controls/copy-button.tsx";
import { downloadAsFile } from "#app/_ui/controls/save-file.ts";
import { ModalFooter } from "#app/_ui/dialogs/modal-footer.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { formatRecoveryCodesFile } from "../_lib/recovery-text.ts";
import css from "./account.module.css";

type Props = { codes: readonly string[]; name: string; onClose: () => void };

/** Shown once. The user should store them apart from the authenticator app. */
export function RecoveryCodes({ codes, name, onClose }: Props) {
  const formatCodesFile = () => formatRecoveryCodesFile(codes, name, window.location.host);
  return (
    <div>
      <div className="stack gap12">
        <ul className={css.codes} aria-label="Recovery codes">
          {codes.map((code) => (
            <li key={code}>
              <code>{code}</code>
            </li>
          ))}
        </ul>
        <div className="row">
          <Button
            size="xs"
            leftSection={<IconDownload size={14} aria-hidden />}
            onClick={() => downloadAsFile(formatCodesFile(), `snapkeep-recovery-codes-${name}.txt`)}
          >
            Download
          </Button>
          <CopyButton text={codes.join("\n")} label="Copy recovery codes" />
        </div>
        <Note tone="warn" title="These codes are shown only once.">
          Each code works once in place of a code from the app. Don't store them on the same device as the
          app.
        </Note>
      </div>
      <ModalFooter>
        <Button variant="primary" onClick={onClose}>
          I have saved them
        </Button>
      </ModalFooter>
    </div>
  );
}
