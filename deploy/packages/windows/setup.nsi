; The installer for Windows: for one user, without an administrator. Data lie in
; %LOCALAPPDATA%\VungXa, and neither an upgrade nor the removal touches them.
;
;   makensis -DFOLDER=... -DVERSION=... -DOUT=... setup.nsi
Target amd64-unicode
SetCompressor /SOLID lzma
Name "Vùng Xa"
OutFile "${OUT}"
InstallDir "$LOCALAPPDATA\Programs\VungXa"
RequestExecutionLevel user
BrandingText "Vùng Xa ${VERSION}"
Icon "${ICON}"
UninstallIcon "${ICON}"
!define LISTED "Software\Microsoft\Windows\CurrentVersion\Uninstall\VungXa"
; A main machine's program adds itself here.
!define AUTOSTART "Software\Microsoft\Windows\CurrentVersion\Run"

!include MUI2.nsh
!insertmacro MUI_PAGE_INSTFILES
!define MUI_FINISHPAGE_RUN "$INSTDIR\VungXa.exe"
!insertmacro MUI_PAGE_FINISH
!insertmacro MUI_UNPAGE_CONFIRM
!insertmacro MUI_UNPAGE_INSTFILES
!insertmacro MUI_LANGUAGE "Vietnamese"
!insertmacro MUI_LANGUAGE "English"
LangString StillOpen ${LANG_VIETNAMESE} "Vùng Xa đang mở. Hãy đóng cửa sổ của nó, rồi bấm Thử lại."
LangString StillOpen ${LANG_ENGLISH} "Vùng Xa is open. Close its window, then press Retry."

; A program that runs can't be opened for writing, so this says whether it does.
!macro IfRunning program label
  ${If} ${FileExists} "$INSTDIR\${program}"
    ClearErrors
    FileOpen $1 "$INSTDIR\${program}" a
    IfErrors ${label}
    FileClose $1
  ${EndIf}
!macroend

; Deletes both programs once neither runs, so that cancelling leaves an installation that works. One whose window is
; closed is asked to quit, and gets 15 seconds to close its store.
!macro UntilClosed un
Function ${un}UntilClosed
  again:
    IfFileExists "$INSTDIR\VungXa.exe" 0 +2
    Exec '"$INSTDIR\VungXa.exe" --quit'
    StrCpy $0 0
  remove:
    !insertmacro IfRunning VungXa.exe running
    !insertmacro IfRunning vungxa-node.exe running
    ClearErrors
    Delete "$INSTDIR\vungxa-node.exe"
    IfErrors running
    Delete "$INSTDIR\VungXa.exe"
    IfErrors 0 closed
  running:
    Sleep 500
    IntOp $0 $0 + 1
    IntCmp $0 30 0 remove
    MessageBox MB_RETRYCANCEL|MB_ICONEXCLAMATION "$(StillOpen)" /SD IDCANCEL IDRETRY again
    Abort
  closed:
FunctionEnd
!macroend
!insertmacro UntilClosed ""
!insertmacro UntilClosed "un."

Section
  Call UntilClosed
  SetOutPath "$INSTDIR"
  File /r "${FOLDER}/*"
  WriteUninstaller "$INSTDIR\uninstall.exe"
  CreateShortcut "$SMPROGRAMS\Vùng Xa.lnk" "$INSTDIR\VungXa.exe"
  CreateShortcut "$DESKTOP\Vùng Xa.lnk" "$INSTDIR\VungXa.exe"
  WriteRegStr HKCU "${LISTED}" DisplayName "Vùng Xa"
  WriteRegStr HKCU "${LISTED}" DisplayVersion "${VERSION}"
  WriteRegStr HKCU "${LISTED}" DisplayIcon "$INSTDIR\VungXa.exe"
  WriteRegStr HKCU "${LISTED}" UninstallString '"$INSTDIR\uninstall.exe"'
  WriteRegStr HKCU "${LISTED}" QuietUninstallString '"$INSTDIR\uninstall.exe" /S'
  ; A silent upgrade has no last page from which to start the main machine again.
  ReadRegStr $0 HKCU "${AUTOSTART}" VungXa
  ${If} ${Silent}
  ${AndIf} $0 != ""
    Exec $0
  ${EndIf}
SectionEnd

Section Uninstall
  Call un.UntilClosed
  Delete "$INSTDIR\licences.txt"
  Delete "$INSTDIR\LICENSE.txt"
  Delete "$INSTDIR\uninstall.exe"
  RMDir "$INSTDIR"
  Delete "$SMPROGRAMS\Vùng Xa.lnk"
  Delete "$DESKTOP\Vùng Xa.lnk"
  DeleteRegValue HKCU "${AUTOSTART}" VungXa
  DeleteRegKey HKCU "${LISTED}"
SectionEnd
