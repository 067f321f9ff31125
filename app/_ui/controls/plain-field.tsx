"use client";
import { IconEye, IconEyeOff } from "@tabler/icons-react";
import { type ComponentProps, type ReactNode, useId, useState } from "react";
import input from "../theme/input.module.css";
import css from "./plain.module.css";

type Labels = { label: ReactNode; description?: string };
type FrameProps = Labels & {
  children: (ids: { id: string; "aria-describedby": string | undefined }) => ReactNode;
};

function Frame({ label, description, children }: FrameProps) {
  const id = useId();
  const descriptionId = description === undefined ? undefined : `${id}-more`;
  return (
    <div>
      <label className={input.label} htmlFor={id}>
        {label}
      </label>
      <div className={`${input.wrapper} ${css.field}`} data-size="md">
        {children({ id, "aria-describedby": descriptionId })}
      </div>
      {description !== undefined && (
        <span id={descriptionId} className={input.description}>
          {description}
        </span>
      )}
    </div>
  );
}

type FieldProps = ComponentProps<"input"> & Labels;

/** A child is a button or an icon at the end of the field. */
export function PlainField({ label, description, children, ...rest }: FieldProps) {
  return (
    <Frame label={label} description={description}>
      {(ids) => (
        <>
          <input
            {...rest}
            {...ids}
            className={`${input.input} ${children === undefined ? "" : css.withToggle}`}
          />
          {children}
        </>
      )}
    </Frame>
  );
}

export function PlainTextarea({ label, description, ...rest }: ComponentProps<"textarea"> & Labels) {
  return (
    <Frame label={label} description={description}>
      {(ids) => <textarea {...rest} {...ids} className={input.input} />}
    </Frame>
  );
}

export function PlainPasswordField(props: Omit<FieldProps, "type">) {
  const [isShown, setShown] = useState(false);
  return (
    <PlainField {...props} type={isShown ? "text" : "password"}>
      <button
        type="button"
        className={css.toggle}
        aria-label="Show password"
        aria-pressed={isShown}
        onClick={() => setShown(!isShown)}
      >
        {isShown ? <IconEyeOff aria-hidden /> : <IconEye aria-hidden />}
      </button>
    </PlainField>
  );
}
