"use client";
import { IconEye, IconEyeOff } from "@tabler/icons-react";
import { type ComponentProps, useId, useState } from "react";
import input from "../theme/input.module.css";
import css from "./plain.module.css";

type FieldProps = ComponentProps<"input"> & { label: string; description?: string };

export function PlainField({ label, description, children, ...rest }: FieldProps) {
  const id = useId();
  return (
    <div>
      <label className={input.label} htmlFor={id}>
        {label}
      </label>
      <div className={`${input.wrapper} ${css.field}`} data-size="md">
        <input
          {...rest}
          id={id}
          className={`${input.input} ${children === undefined ? "" : css.withToggle}`}
          aria-describedby={description === undefined ? undefined : `${id}-more`}
        />
        {children}
      </div>
      {description !== undefined && (
        <span id={`${id}-more`} className={input.description}>
          {description}
        </span>
      )}
    </div>
  );
}

export function PlainPasswordField(props: Omit<FieldProps, "type">) {
  const [shown, setShown] = useState(false);
  return (
    <PlainField {...props} type={shown ? "text" : "password"}>
      <button
        type="button"
        className={css.toggle}
        aria-label="Show password"
        aria-pressed={shown}
        onClick={() => setShown(!shown)}
      >
        {shown ? <IconEyeOff aria-hidden /> : <IconEye aria-hidden />}
      </button>
    </PlainField>
  );
}
