# What a commune office is given. FORMAT.md beside package node/records/schema explains
# every key. Files are read in the order of their names, which is the order in
# which the collections stand on screen.
#
# Confidence: V read in a primary text, S from a secondary source, "?" looked for
# and not found. What no source was found for stays open and empty: an office
# imports it into the collection code_items when it has the text.
pack:
  id: commune
  version: 42
  label: {vi: Văn phòng xã, en: Commune office}
  # Vietnam has kept UTC+7 without summer time since 1975-06-13 (IANA time zone
  # database, Asia/Ho_Chi_Minh). Days, months and due dates are judged in it.
  utc_offset: "+07:00"

# What an officer may be. Who is several may do what any of them may. A new officer lacks the rights that all of her
# roles withhold, until an administrator gives them to her.
roles:
  - id: mot-cua
    label: {vi: Một cửa, en: One-stop officer}
    hint: {vi: "Tiếp nhận, cập nhật và trả hồ sơ", en: "Receives, updates and hands over dossiers"}
    desk: counter
    rights: [read, write, figures]
    withholds: [delete, deleted]
  - id: chuyen-mon
    label: {vi: Chuyên môn, en: Specialist}
    hint: {vi: "Xử lý hồ sơ của lĩnh vực mình", en: "Works on the dossiers of a field"}
    desk: specialist
    rights: [read, write, figures]
    withholds: [export, delete, deleted, fee]
  - id: lanh-dao
    label: {vi: Lãnh đạo, en: Leader}
    hint: {vi: "Xem tình hình, duyệt và giao việc", en: "Sees how things stand, approves and assigns"}
    oversees: true
    cleared: true
    rights: [read, write, figures]
  - id: quan-tri
    label: {vi: Quản trị, en: Administrator}
    hint: {vi: "Quản lý cán bộ, danh mục, khóa và sao lưu; không xem được hồ sơ", en: "Manages officers, lists, keys and backups, and sees no dossiers"}
    rights: [manage]
    withholds: [delete, deleted, fee]
  - id: dang-mat-tran
    label: {vi: "Thường trực Đảng ủy, Mặt trận", en: Head of the Party committee or the Front}
    hint: {vi: "Xem số liệu và chỉ đạo; không xem hồ sơ, không mở khóa máy", en: "Sees figures and directives but no records, and unlocks no machine"}
    rights: [figures]
  - id: tinh-quan-tri
    province: true
    label: {vi: Quản trị tỉnh, en: Administrator of the province}
    hint: {vi: "Nhận dữ liệu của các xã và quản lý máy chủ", en: "Takes in the communes' data and manages the node"}
    rights: [read, write, figures, manage]
  - id: tinh-giam-sat
    province: true
    label: {vi: Giám sát, en: Supervisor}
    hint: {vi: "Xem hồ sơ và số liệu, không sửa gì", en: "Sees records and figures, and changes nothing"}
    cleared: true
    rights: [read, figures]
  - id: tinh-xem
    province: true
    label: {vi: Xem số liệu, en: Viewer}
    hint: {vi: "Chỉ xem số liệu tổng hợp, không xem hồ sơ", en: "Sees figures alone, and nobody's data"}
    rights: [figures]
