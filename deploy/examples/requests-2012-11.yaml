# How the service requests of a city's open-data portal (NYC 311, as exported in
# November 2012) become petitions. An example of a mapping; package node/office/imports
# describes every key in MAPPING.md.
#
#   vungxa import --collection petitions --map deploy/examples/requests-2012-11.yaml FILE.csv

collection: petitions

# The portal writes local time without an offset.
time_zone: America/New_York

# The portal's own number, with its name before it: a second import finds the
# same petitions, and no other source's numbers can meet them.
key: {from: unique_key, prefix: nyc311/}

columns:
  NoiDung: {from: [complaint_type, descriptor], join: ": "}
  LinhVuc: {from: complaint_type}
  DiaDiem: {from: [incident_address, borough], join: ", "}
  CanBoXuLy: {from: agency_name}
  TraLoi: {from: resolution_description}

  # Empty stays missing: most requests have no due date, some were never closed.
  NgayTiepNhan: {from: created_date, format: "yyyy-MM-ddTHH:mm:ss.SSS"}
  HanGiaiQuyet: {from: due_date, format: "yyyy-MM-ddTHH:mm:ss.SSS"}
  NgayGiaiQuyet: {from: closed_date, format: "yyyy-MM-ddTHH:mm:ss.SSS"}

  # No official list of channels is known, so any word may stand there.
  Kenh:
    from: open_data_channel_type
    codes: {PHONE: Điện thoại, ONLINE: Trực tuyến, OTHER: Khác, UNKNOWN: ""}

  # Open is what we call received. Pending and Assigned have no counterpart among
  # the acts that the terms name, so the source's words are kept.
  TrangThai:
    from: status
    codes: {Closed: resolved, Open: received, Pending: Pending, Assigned: Assigned}

# Published by the portal.
constants:
  CongKhai: true
