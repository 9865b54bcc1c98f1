// Who may change a setting, and how: an office saves a record, and a server sends a rule.
import { useAtProvince, useReadOnly, useRights } from '../../base/api/queries'
import type { Collection, Values } from '../../base/api/types'
import { navigate } from '../../base/ui/router'
import { leavePrefill } from '../../feature/record/prefill'
import { rulesPaths } from './paths'

export function useChanging(collection: Collection) {
  const atServer = useAtProvince()
  const manages = useRights().may('manage')
  const readOnly = useReadOnly(collection)
  const beginRule = (values: Values) => {
    leavePrefill({ collection: collection.id, values })
    navigate(rulesPaths.newRule(collection.id))
  }
  return { atServer, mayChange: atServer ? manages : !readOnly, beginRule }
}
