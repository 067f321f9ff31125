"use client";
import { ActionIcon } from "@mantine/core";
import { IconDownload } from "@tabler/icons-react";
import { type KeyboardEvent, type ReactNode, useId, useMemo, useState } from "react";
import type { RevealedValue } from "#core/inspect/contents/contract.ts";
import { CopyButton } from "../controls/copy-button.tsx";
import { saveFile } from "../controls/save-file.ts";
import { formatBytes } from "../text/format.ts";
import type { ShownValue } from "./value-pair.ts";
import css from "./value-view.module.css";
import { ValueLines } from "./value-view-lines.tsx";
import { fileNameOf, fromBase64, prettyJson, toText } from "./value-view-text.ts";

type Props = {
  name: string;
  shown: ShownValue;
  isRedacted: boolean;
  /** The value with its changed lines, if it was compared. */
  diff: ReactNode;
  footer: ReactNode;
  /** Shown below a redacted value. */
  children: ReactNode;
};

const tabWords = { diff: "Diff", json: "JSON", text: "Text", binary: "Hex" } as const;
type Tab = keyof typeof tabWords;

/** A value with its changes, or as JSON, text or hex, with buttons to copy and download it. */
export function WholeValue({ name, shown, isRedacted, diff, footer, children }: Props) {
  const id = useId();
  const [chosen, setChosen] = useState<Tab | null>(null);
  const { value } = shown;
  if (isRedacted || value.state === "closed") {
    return (
      <>
        <div className={css.body}>
          <ValueLines shown={shown} isRedacted />
          {children}
        </div>
        <div className={css.bar}>{footer}</div>
      </>
    );
  }
  const forms: Tab[] = value.form === "json" ? ["json", "text", "binary"] : ["text", "binary"];
  const tabs: Tab[] = diff === null ? forms : ["diff", ...forms];
  const tab = tabs.find((one) => one === (chosen ?? "diff")) ?? value.form;
  return (
    <>
      <div role="tabpanel" id={`${id}-panel`} aria-labelledby={`${id}-${tab}`} className={css.body}>
        {tab === "diff" ? diff : <ValueLines shown={shown} isRedacted={false} form={tab} />}
      </div>
      <div className={css.bar}>
        <div className={css.footer}>{footer}</div>
        <Tabs id={id} tabs={tabs} tab={tab} onTab={setChosen} />
        <SaveButtons name={name} value={value} isIndented={tab === "json"} />
      </div>
    </>
  );
}

function SaveButtons({
  name,
  value,
  isIndented,
}: {
  name: string;
  value: RevealedValue;
  isIndented: boolean;
}) {
  const bytes = useMemo(() => fromBase64(value.base64), [value]);
  const text = useMemo(() => (isIndented ? prettyJson(toText(bytes)) : toText(bytes)), [bytes, isIndented]);
  const label = value.isCut ? `Download the first ${formatBytes(bytes.length)}` : "Download value";
  return (
    <>
      {value.form === "binary" ? (
        <CopyButton text={value.base64} label="Copy value as base64" />
      ) : (
        <CopyButton text={text} label="Copy value" />
      )}
      <ActionIcon
        variant="ghost"
        size="xs"
        aria-label={label}
        title={label}
        onClick={() => saveFile(bytes, fileNameOf(name))}
      >
        <IconDownload size={14} aria-hidden />
      </ActionIcon>
    </>
  );
}

type TabsProps = { id: string; tabs: readonly Tab[]; tab: Tab; onTab: (tab: Tab) => void };

function Tabs({ id, tabs, tab, onTab }: TabsProps) {
  function onKeyDown(event: KeyboardEvent<HTMLButtonElement>) {
    const step = event.key === "ArrowRight" ? 1 : event.key === "ArrowLeft" ? -1 : 0;
    const next = tabs[(tabs.indexOf(tab) + step + tabs.length) % tabs.length];
    if (step === 0 || next === undefined) return;
    event.preventDefault();
    onTab(next);
    document.getElementById(`${id}-${next}`)?.focus();
  }
  return (
    <div role="tablist" aria-label="Show as" className={css.tabs}>
      {tabs.map((one) => (
        <button
          key={one}
          type="button"
          role="tab"
          id={`${id}-${one}`}
          aria-selected={one === tab}
          aria-controls={`${id}-panel`}
          tabIndex={one === tab ? 0 : -1}
          onClick={() => onTab(one)}
          onKeyDown={onKeyDown}
        >
          {tabWords[one]}
        </button>
      ))}
    </div>
  );
}
