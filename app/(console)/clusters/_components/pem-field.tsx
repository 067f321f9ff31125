"use client";
import { ActionIcon, Button, Input, Textarea } from "@mantine/core";
import { IconFileCertificate, IconX } from "@tabler/icons-react";
import { useId, useRef, useState } from "react";
import css from "./cluster-form.module.css";
import { reformatPastedPem } from "./tidy-pem.ts";

type Props = {
  label: string;
  value: string;
  onChange: (pem: string) => void;
  hint?: string;
  error?: string;
};

/** A PEM from a file or the clipboard. The browser reads the file and only sends its text. */
export function PemField({ label, value, onChange, hint, error }: Props) {
  const id = useId();
  const file = useRef<HTMLInputElement>(null);
  const [fileName, setFileName] = useState<string | null>(null);
  const [pasting, setPasting] = useState(false);
  const [emptyFile, setEmptyFile] = useState<string | null>(null);
  const fillFieldFromPemFile = async (chosen: File | undefined) => {
    if (chosen === undefined) return;
    const text = await chosen.text();
    // An empty file must not count as "none", which would trust the system's CAs.
    setEmptyFile(text.trim() === "" ? chosen.name : null);
    if (text.trim() === "") return;
    setFileName(chosen.name);
    setPasting(false);
    onChange(reformatPastedPem(text));
  };
  if (pasting) {
    return (
      <Textarea
        label={label}
        value={value}
        error={error}
        rows={3}
        autoFocus
        spellCheck={false}
        placeholder="-----BEGIN CERTIFICATE-----"
        classNames={{ input: css.pem ?? "" }}
        onBlur={() => setPasting(value === "" ? false : pasting)}
        onChange={(event) => onChange(reformatPastedPem(event.currentTarget.value))}
      />
    );
  }
  const fileLabel = value === "" ? null : (fileName ?? "Certificate stored");
  return (
    <Input.Wrapper
      label={label}
      labelElement="div"
      labelProps={{ id }}
      description={hint}
      error={emptyFile === null ? error : `${emptyFile} is empty.`}
    >
      <fieldset className={css.secret} aria-labelledby={id}>
        <IconFileCertificate size={14} className="t3" aria-hidden />
        <span className={fileLabel === null ? "grow trunc t3" : "grow trunc"}>{fileLabel ?? "None"}</span>
        {fileLabel === null ? (
          <>
            <Button size="xs" variant="ghost" onClick={() => file.current?.click()}>
              Choose…
            </Button>
            <Button size="xs" variant="ghost" onClick={() => setPasting(true)}>
              Paste
            </Button>
          </>
        ) : (
          <ActionIcon
            size="xs"
            aria-label={`Remove ${label}`}
            onClick={() => {
              setFileName(null);
              onChange("");
            }}
          >
            <IconX size={14} aria-hidden />
          </ActionIcon>
        )}
        <input
          ref={file}
          type="file"
          hidden
          accept=".pem,.crt,.cer,.key,application/x-pem-file"
          onChange={(event) => void fillFieldFromPemFile(event.currentTarget.files?.[0])}
        />
      </fieldset>
    </Input.Wrapper>
  );
}
