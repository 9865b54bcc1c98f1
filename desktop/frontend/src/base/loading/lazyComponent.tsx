// React's own `lazy` remembers a failure for good, and `Suspense` holds back what has arrived for up to 300 ms.
import { useLayoutEffect, useState, type ComponentType, type ReactNode } from 'react'
import { ProblemNote } from '../ui/ProblemNote'
import { Reading } from '../ui/Reading'
import { load } from './load'

type PropsOf<Component> = Component extends (props: infer Props) => unknown ? Props & object : never

/**
 * Returns a component that loads the module's export `name` when it is first drawn, and from then on draws it at once.
 * A `quiet` one, such as a dialog or a graph, takes no room while it is missing.
 */
export function lazyComponent<Name extends string, Module extends Record<Name, (props: never) => unknown>>(
  importer: () => Promise<Module>,
  name: Name,
  { quiet = false } = {},
): (props: PropsOf<Module[Name]>) => ReactNode {
  type Props = PropsOf<Module[Name]>
  let loaded: ComponentType<Props> | undefined
  const loadComponent = async () => (loaded = (await load(importer))[name] as unknown as ComponentType<Props>)
  return function Lazy(props) {
    const [{ Component, error }, setState] = useState<{ Component?: typeof loaded; error?: unknown }>({
      Component: loaded,
    })
    useLayoutEffect(() => {
      if (Component !== undefined) return
      loadComponent().then(
        (arrived) => setState({ Component: arrived }),
        (failure: unknown) => setState({ error: failure }),
      )
    }, [Component])
    if (Component !== undefined) return <Component {...props} />
    if (quiet) return null
    return error === undefined ? <Reading /> : <ProblemNote error={error} />
  }
}
