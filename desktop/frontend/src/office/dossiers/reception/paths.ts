import { paths } from '../../../base/ui/router'

export const receptionPaths = {
  /** A new record that asks for a procedure. */
  receive: (collection: string, procedure: string) =>
    `${paths.new(collection)}?procedure=${encodeURIComponent(procedure)}`,
  /** A new record for whom one of their records names. */
  receiveFor: (collection: string, from: string, id: string) =>
    `${paths.new(collection)}?${new URLSearchParams({ of: `${from}/${id}` }).toString()}`,
}
