"use client";
import { type KeyboardEvent, type ReactNode, useId, useMemo, useState } from "react";
import { chooseValueForm } from "./display-text.ts";
import { RevealToSaveButtons, SaveButtons } from "./save-buttons.tsx";
import type { DisplayedKeyValue } from "./value-pair.ts";
import css from "./value-view.module.css";
import { ValueLines } from "./value-view-lines.tsx";

type Props = {
  name: string;
  shown: DisplayedKeyValue;
  isRedacted: boolean;
  /** The value with its changed lines, if it was compared. */
  diff: ReactNode;
  footer: ReactNode;
  /** Opens the form that reveals the value. */
  onReveal: () => void;
  /** Shown below the value. */
  children: ReactNode;
};

const tabLabels = { diff: "Diff", json: "JSON", text: "Text", binary: "Hex" } as const;
type Tab = keyof typeof tabLabels;

/** A value with its changes, or as JSON, text or hex, with buttons to copy and download it. */
export function WholeValue({ name, shown, isRedacted, diff, footer, onReveal, children }: Props) {
  const id = useId();
  const [chosen, setChosen] = useState<Tab | null>(null);
  const { value } = shown;
  const form = useMemo(() => (value.state === "closed" ? "text" : chooseValueForm(value)), [value]);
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
  const forms: Tab[] = form === "json" ? ["json", "text", "binary"] : ["text", "binary"];
  const tabs: Tab[] = diff === null ? forms : ["diff", ...forms];
  const tab = tabs.find((tabName) => tabName === (chosen ?? "diff")) ?? form;
  return (
    <>
      <div role="tabpanel" id={`${id}-panel`} aria-labelledby={`${id}-${tab}`} className={css.body}>
        {tab === "diff" ? diff : <ValueLines shown={shown} isRedacted={false} form={tab} />}
      </div>
      {children}
      <div className={css.bar}>
        <div className={css.footer}>{footer}</div>
        <Tabs id={id} tabs={tabs} tab={tab} onTab={setChosen} />
        {value.state === "masked" ? (
          <RevealToSaveButtons onReveal={onReveal} />
        ) : (
          <SaveButtons name={name} value={value} isIndented={tab === "json"} />
        )}
      </div>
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
      {tabs.map((tabName) => (
        <button
          key={tabName}
          type="button"
          role="tab"
          id={`${id}-${tabName}`}
          aria-selected={tabName === tab}
          aria-controls={`${id}-panel`}
          tabIndex={tabName === tab ? 0 : -1}
          onClick={() => onTab(tabName)}
          onKeyDown={onKeyDown}
        >
          {tabLabels[tabName]}
        </button>
      ))}
    </div>
  );
}
