import { Button, TextInput } from "@mantine/core";
import { defaultPrefix } from "#core/engine/storage/names.ts";
import css from "./destinations.module.css";

type Props = {
  value: string;
  onChange: (prefix: string) => void;
  /** The stored prefix, if it is known. An empty field then means no prefix, instead of the default. */
  saved: string | undefined;
  isNew: boolean;
};

/** A prefix is saved as typed. Another one would hide the existing copies, so only a new destination is offered a slash. */
export function PrefixField({ value, onChange, saved, isNew }: Props) {
  const fallback = saved === undefined ? defaultPrefix : "";
  const prefix = (value || fallback).trim();
  return (
    <div>
      <TextInput
        label="Prefix"
        placeholder={fallback || "none"}
        value={value}
        autoComplete="off"
        onChange={(event) => onChange(event.currentTarget.value)}
      />
      <div className={css.copyName}>
        <span aria-live="polite" className="t2">
          Copies get names like <span className="mono">{prefix}prod/dc1/….snap</span>
          {saved !== undefined && prefix !== saved && ". Existing copies aren't moved."}
        </span>
        {isNew && prefix !== "" && !prefix.endsWith("/") && (
          <Button size="xs" onClick={() => onChange(`${prefix}/`)}>
            Add slash
          </Button>
        )}
      </div>
    </div>
  );
}
