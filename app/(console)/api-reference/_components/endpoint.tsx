import { IconChevronRight } from "@tabler/icons-react";
import { CliStrip } from "#app/_ui/layout/cli-strip.tsx";
import type { EndpointView } from "../_lib/reference.ts";
import type { ApiBodyContent } from "../_lib/schema-fields.ts";
import { FieldList } from "./field-list.tsx";
import css from "./reference.module.css";

/** An endpoint of the API with its description and input. The details fold open. */
export function EndpointEntry({ endpoint }: { endpoint: EndpointView }) {
  const { method, path, summary, permission, parameters, body, answer, curl } = endpoint;
  const locations = new Map(parameters.map((parameter) => [parameter.name, parameter.location]));
  return (
    <details id={endpoint.id}>
      <summary className={`focus-inside ${css.line}`}>
        <IconChevronRight size={14} aria-hidden />
        <span className={css.method}>{method}</span>
        <code className={css.path}>{path}</code>
        <span className={css.summary}>{summary}</span>
        <span className={`mono ${css.permission}`}>{permission ?? "everybody"}</span>
      </summary>
      <div className={css.body}>
        <CliStrip command={curl} label={`Copy curl for ${method} ${path}`} />
        {parameters.length > 0 && (
          <section className={css.part}>
            <h3>Parameters</h3>
            <FieldList
              fields={parameters}
              label={`Parameters of ${method} ${path}`}
              describeLocation={({ name }) => `in ${locations.get(name) ?? "query"}`}
            />
          </section>
        )}
        {body !== null && <Part title="Body" content={body} label={`Body of ${method} ${path}`} />}
        <Part
          title={`Response ${answer.status}`}
          words={answer.words}
          content={answer}
          label={`Response of ${method} ${path}`}
          isAnswer
        />
      </div>
    </details>
  );
}

type PartProps = {
  title: string;
  words?: string;
  content: ApiBodyContent;
  label: string;
  isAnswer?: boolean;
};

function Part({ title, words, content, label, isAnswer = false }: PartProps) {
  return (
    <section className={css.part}>
      <h3>
        {title} <span className="mono t3">{content.types.join(", ")}</span>
      </h3>
      {words !== undefined && words !== "Done." && <p className={`t2 fs12 ${css.words}`}>{words}</p>}
      {content.fields.length > 0 && <FieldList fields={content.fields} label={label} isAnswer={isAnswer} />}
    </section>
  );
}
