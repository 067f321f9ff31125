"use client";
import { ActionIcon } from "@mantine/core";
import { IconCopy, IconDownload } from "@tabler/icons-react";
import { type ReactNode, useMemo } from "react";
import type { RevealedValue } from "#core/inspect/contents/contract.ts";
import { CopyButton } from "../controls/copy-button.tsx";
import { downloadAsFile } from "../controls/save-file.ts";
import { formatBytes } from "../text/format.ts";
import { decodeUtf8Lossy, fromBase64, indentJson, toSafeFileName } from "./value-view-text.ts";

type Props = { name: string; value: RevealedValue; isIndented: boolean };

export function SaveButtons({ name, value, isIndented }: Props) {
  const bytes = useMemo(() => fromBase64(value.base64), [value]);
  const text = useMemo(
    () => (isIndented ? indentJson(decodeUtf8Lossy(bytes)) : decodeUtf8Lossy(bytes)),
    [bytes, isIndented],
  );
  return (
    <>
      {value.form === "binary" ? (
        <CopyButton text={value.base64} label="Copy value as base64" />
      ) : (
        <CopyButton text={text} label="Copy value" />
      )}
      <IconButton
        label={value.isCut ? `Download the first ${formatBytes(bytes.length)}` : "Download value"}
        onClick={() => downloadAsFile(bytes, toSafeFileName(name))}
      >
        <IconDownload size={14} aria-hidden />
      </IconButton>
    </>
  );
}

/** A masked text is never copied or downloaded, because someone would write it back to Consul. */
export function RevealToSaveButtons({ onReveal }: { onReveal: () => void }) {
  return (
    <>
      <IconButton label="Copy value, after revealing it" onClick={onReveal}>
        <IconCopy size={14} aria-hidden />
      </IconButton>
      <IconButton label="Download value, after revealing it" onClick={onReveal}>
        <IconDownload size={14} aria-hidden />
      </IconButton>
    </>
  );
}

function IconButton({
  label,
  onClick,
  children,
}: {
  label: string;
  onClick: () => void;
  children: ReactNode;
}) {
  return (
    <ActionIcon size="xs" aria-label={label} title={label} onClick={onClick}>
      {children}
    </ActionIcon>
  );
}
