"use client";
import { Fragment } from "react";
import { CopyButton } from "../controls/copy-button.tsx";
import css from "./cli-strip.module.css";

/** A command with colored flags. Copying leaves out the prompt. */
export function CliStrip({ command, label = "Copy command" }: { command: string; label?: string }) {
  return (
    <div className={css.strip}>
      <pre>
        <span className={css.prompt} aria-hidden>
          ${" "}
        </span>
        {highlightFlags(command)}
      </pre>
      <CopyButton text={command} label={label} />
    </div>
  );
}

/** Splits at flags, but not at a dash inside a word. */
function highlightFlags(command: string) {
  return command.split(/((?<=^|\s)--?[A-Za-z][\w-]*)/).map((part, index) => {
    const key = `${index}-${part}`;
    return index % 2 === 1 ? (
      <span key={key} className="c-run">
        {part}
      </span>
    ) : (
      <Fragment key={key}>{part}</Fragment>
    );
  });
}
