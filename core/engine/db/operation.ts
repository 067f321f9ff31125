import { z } from "zod";
import type { Operation } from "#core/kernel/operations/operation.ts";
import type { OperationRunContext } from "./database.ts";

const emptyInput = z.object({});

type Declared<Input extends z.ZodType, Output extends z.ZodType> = Omit<
  Operation<Input, Output, OperationRunContext>,
  "name" | "input"
> & { input?: Input };

/** Declares an operation. Its name is its key among all operations. Without `input`, it has no parameters. */
export function defineOperation<Output extends z.ZodType, Input extends z.ZodType = typeof emptyInput>(
  declared: Declared<Input, Output>,
): Omit<Operation<Input, Output, OperationRunContext>, "name"> {
  return { ...declared, input: declared.input ?? (emptyInput as z.ZodType as Input) };
}
