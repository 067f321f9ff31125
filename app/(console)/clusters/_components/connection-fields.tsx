"use client";
import type { ReactNode } from "react";
import { Note } from "#app/_ui/status/note.tsx";
import { ClusterFields } from "./cluster-fields.tsx";
import { ConnectionTest } from "./connection-test.tsx";
import { RemovedClusterField } from "./removed-cluster-field.tsx";
import type { useClusterForm } from "./use-cluster-form.ts";

type Props = { form: ReturnType<typeof useClusterForm>; children?: ReactNode };

/** The connection of a cluster and its test, with any further fields between them. */
export function ConnectionFields({ form, children }: Props) {
  return (
    <>
      <ClusterFields
        draft={form.draft}
        onChange={form.setDraft}
        saved={form.saved}
        errors={form.fieldErrors}
      />
      {form.saved === null && (
        <RemovedClusterField
          name={form.draft.name}
          continuesHistory={form.continuesHistory}
          onChange={form.setContinuesHistory}
        />
      )}
      {children}
      <ConnectionTest
        report={form.testing.report}
        pending={form.testing.pending}
        error={form.testing.error}
        outdated={form.outdated}
        onTest={() => void form.test()}
      />
      {form.failed && (
        <Note tone="warn" title="The connection test found a problem.">
          You can save the cluster anyway and test it again under Clusters.
        </Note>
      )}
    </>
  );
}
