import type { z } from "zod";
import type { OperationRunContext } from "#core/engine/db/index.ts";
import type { Operation } from "#core/kernel/operations/operation.ts";

type Unnamed<Input extends z.ZodType, Output extends z.ZodType> = Omit<
  Operation<Input, Output, OperationRunContext>,
  "name"
>;

/** A feature's read with another answer. Its address, input, permission and limits stay. */
export function replaceOperationOutput<
  Input extends z.ZodType,
  Today extends z.ZodType,
  Output extends z.ZodType,
>(
  { judge, whileWaiting, ...today }: Unnamed<Input, Today>,
  answer: Pick<Unnamed<Input, Output>, "output" | "run">,
): Unnamed<Input, Output> {
  if (judge !== undefined || whileWaiting !== undefined)
    throw new Error(`${today.auditAction} relies on the form of its own answer.`);
  return { ...today, ...answer };
}
