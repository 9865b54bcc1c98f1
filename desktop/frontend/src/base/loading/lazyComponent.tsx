// React's own `lazy` remembers a failure for good, and `Suspense` holds back what has arrived for up to 300 ms.
import { useLayoutEffect, useState, type ComponentType, type ReactNode } from 'react'
import { ProblemNote } from '../ui/ProblemNote'
import { Reading } from '../ui/Reading'
import { isMissingPart, load } from './load'
import { MissingPage } from './MissingPart'

type PropsOf<Component> = Component extends (props: infer Props) => unknown ? Props & object : never

type Options = {
  /** For a dialog or a graph: it takes no room while it is missing, and the page around it never reloads unasked. */
  quiet?: boolean
}

/** Returns a component that loads the module's export `name` when it is first drawn, and later draws it at once. */
export function lazyComponent<Name extends string, Module extends Record<Name, (props: never) => unknown>>(
  importer: () => Promise<Module>,
  name: Name,
  { quiet = false }: Options = {},
): (props: PropsOf<Module[Name]>) => ReactNode {
  type Loaded = ComponentType<PropsOf<Module[Name]>>
  let loaded: Loaded | undefined
  const loadComponent = async () => {
    const module = await (quiet ? load(importer) : importer()) // A page shows its failure in its own place.
    loaded = module[name] as unknown as Loaded
    return loaded
  }
  return function Lazy(props) {
    const [Component, setComponent] = useState(() => loaded)
    const [error, setError] = useState<unknown>(null)
    useLayoutEffect(() => {
      if (Component !== undefined) return
      loadComponent().then((arrived) => setComponent(() => arrived), setError)
    }, [Component])
    if (Component !== undefined) return <Component {...props} />
    if (quiet) return null
    if (error === null) return <Reading />
    return isMissingPart(error) ? <MissingPage /> : <ProblemNote error={error} />
  }
}
