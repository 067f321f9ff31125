import * as ts from "typescript/ast";
import { parseSource } from "./parse-source.ts";

/** They say nothing about what a variable holds. */
const pronouns = new Set("one all found known its own kept held shown asked told given named".split(" "));
/** Programs outside of this repository import `chainKeysOf`. The others are conventional. */
const allowedNames = /^(?:chainKeysOf|indexOf|is[A-Z]\w*|has[A-Z]\w*|\w*[sS]ignIn)$/;

const isFunction = (node: ts.Node | undefined) =>
  node !== undefined && (ts.isArrowFunction(node) || ts.isFunctionExpression(node));

const declaresFunction = (node: ts.Node) =>
  ts.isFunctionDeclaration(node) ||
  ts.isMethodDeclaration(node) ||
  (ts.isVariableDeclaration(node) && isFunction(node.initializer));

/** In `const { found } = row`, the name is that of a field, which programs may read. */
const declaresVariable = (node: ts.Node) =>
  ts.isVariableDeclaration(node) ||
  ts.isParameterDeclaration(node) ||
  (ts.isBindingElement(node) && (node.propertyName !== undefined || ts.isArrayBindingPattern(node.parent)));

/**
 * Whether a factory returns a function of its own under another name. With a return type, that type chooses the names,
 * and can have several implementations.
 */
function isRenamedMethod({
  name,
  initializer,
  parent: { parent: statement },
}: ts.PropertyAssignment): boolean {
  if (!ts.isIdentifier(initializer) || !ts.isReturnStatement(statement)) return false;
  const body = statement.parent;
  if (!ts.isBlock(body) || !ts.isFunctionLike(body.parent) || body.parent.type !== undefined) return false;
  const declarations = body.statements.flatMap((child): readonly ts.Node[] =>
    ts.isVariableStatement(child) ? child.declarationList.declarations : [child],
  );
  const functionNames = declarations
    .filter(declaresFunction)
    .map((child) => ts.getNameOfDeclaration(child as ts.Declaration)?.getText());
  return functionNames.includes(initializer.text) && name.getText() !== initializer.text;
}

/** @returns what to change */
function findFault(node: ts.Node): string | null {
  if (ts.isPropertyAssignment(node) && isRenamedMethod(node))
    return `the method ${node.name.getText()}: give it and its function the same name`;
  if (!declaresFunction(node) && !declaresVariable(node)) return null;
  const name = ts.getNameOfDeclaration(node as ts.Declaration);
  if (name === undefined) return null;
  if (!ts.isIdentifier(name)) {
    const value = ts.isVariableDeclaration(node) ? node.initializer : undefined;
    const isTuple =
      value !== undefined && ts.isArrayLiteralExpression(value) && !value.elements.some(ts.isSpreadElement);
    return isTuple ? "several values in one declaration: declare each separately" : null;
  }
  if (declaresVariable(node) && pronouns.has(name.text)) return `the name ${name.text}: say what it holds`;
  const endsVaguely = /^[a-z]\w*(?:Of|In|At|Words)$/.test(name.text) && !allowedNames.test(name.text);
  return declaresFunction(node) && endsVaguely
    ? `the function ${name.text}: start with a verb, and say what it does`
    : null;
}

/** Finds the unclear names that a program can recognize. Whether a name is true still needs a reader. */
export function findUnclearNames(file: string, source: string): string[] {
  const parsed = parseSource(file, source);
  const faults: string[] = [];
  function visit(node: ts.Node): void {
    const fault = findFault(node);
    if (fault !== null)
      faults.push(`${file}:${parsed.getLineAndCharacterOfPosition(node.getStart()).line + 1} ${fault}`);
    node.forEachChild(visit);
  }
  visit(parsed);
  return faults;
}
