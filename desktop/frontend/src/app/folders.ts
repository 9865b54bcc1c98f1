// What the folders declare. Their files are found by name, so a new folder needs no entry here.
import type { MenuContext, MenuRow } from '../base/ui/menu'
import type { PageRoute } from '../base/ui/routes'
import type { SettingsPart } from '../base/ui/settings'

/** `topics` names the part of the manual that explains each page. */
type RouteFile = { routes?: PageRoute[]; topics?: Record<string, string> }
type MenuFile = { useMenuRows: (context: MenuContext) => MenuRow[] }
type SettingsFile = { settings: Record<string, SettingsPart> }

export const routeFiles = Object.values(
  import.meta.glob<RouteFile>(['/src/**/routes.tsx', '!/src/{app,base}/**'], { eager: true }),
)

export const menuFiles = Object.values(
  import.meta.glob<MenuFile>(['/src/**/menu.ts', '!/src/{app,base}/**'], { eager: true }),
)

export const settingsFiles = Object.values(
  import.meta.glob<SettingsFile>(['/src/**/settings.tsx', '!/src/{app,base}/**'], { eager: true }),
)
