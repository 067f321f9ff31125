"use client";
import { IconArrowRight } from "@tabler/icons-react";
import { Fragment, useMemo, useState } from "react";
import type { ComparedField } from "#core/inspect/comparisons/contract.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import classes from "./field-changes.module.css";
import { flattenOneSidedFields } from "./field-leaves.ts";
import { isShortFieldValue, RecordFieldText } from "./field-value.tsx";
import { markInvisibleCharacters } from "./invisible-characters.ts";

type Props = {
  fields: readonly ComparedField[];
  /** The record was written again, so at least its index has changed. */
  isRewritten?: boolean;
};

/** The different fields of a record, with automatic changes last. */
export function FieldChanges({ fields, isRewritten = false }: Props) {
  const [isExpanded, setAll] = useState(false);
  const leaves = useMemo(() => flattenOneSidedFields(fields), [fields]);
  const significantFields = leaves.filter((field) => !field.churn);
  const churn = leaves.filter((field) => field.churn);
  const visibleFields =
    isExpanded || significantFields.length === 0 ? [...significantFields, ...churn] : significantFields;
  return (
    <>
      {significantFields.length === 0 && (
        <p className={`${classes.said} t2`}>
          {isRewritten || churn.length > 0
            ? "Only fields that Consul updates automatically changed."
            : "No fields changed."}
        </p>
      )}
      <dl className={classes.fields}>
        {visibleFields.map((field) => (
          <Field key={field.path} field={field} />
        ))}
      </dl>
      {significantFields.length > 0 && churn.length > 0 && (
        <button
          type="button"
          className={classes.moreFields}
          aria-expanded={isExpanded}
          onClick={() => setAll(!isExpanded)}
        >
          {isExpanded ? "Hide" : "Show"} {formatCountWithNoun(churn.length, "field")} that Consul updates
          automatically
        </button>
      )}
    </>
  );
}

function Field({ field }: { field: ComparedField }) {
  const { before, after } = field;
  const short =
    (before === undefined || isShortFieldValue(before)) && (after === undefined || isShortFieldValue(after));
  return (
    <div className={classes.field} data-churn={field.churn || undefined} data-short={short || undefined}>
      <dt className="mono t2">
        <Path path={field.path} />
      </dt>
      <dd>
        {before !== undefined && (
          <del>
            <span className="sr-only">Before: </span>
            <RecordFieldText value={before} />
          </del>
        )}
        {short && before !== undefined && after !== undefined && (
          <IconArrowRight size={12} aria-hidden className="t3" />
        )}
        {after !== undefined && (
          <ins>
            <span className="sr-only">After: </span>
            <RecordFieldText value={after} />
          </ins>
        )}
      </dd>
    </div>
  );
}

/** Long paths break between their steps. */
function Path({ path }: { path: string }) {
  return markInvisibleCharacters(path)
    .split(/(?=[.[])/)
    .map((step, index) => (
      // biome-ignore lint/suspicious/noArrayIndexKey: the steps of a path never move
      <Fragment key={index}>
        {index > 0 && <wbr />}
        {step}
      </Fragment>
    ));
}
