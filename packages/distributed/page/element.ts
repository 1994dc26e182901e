/** Creates an element, given as `tag` or `tag.class`. Strings become text nodes, never markup. */
export function element(selector: string, ...children: (Node | string)[]): HTMLElement {
  const [tag = '', className] = selector.split('.')
  const created = document.createElement(tag)
  if (className !== undefined) created.className = className
  created.append(...children)
  return created
}
