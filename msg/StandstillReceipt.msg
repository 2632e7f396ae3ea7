# Confirms that a coordinator has stored batches of stops. A relay gives each robot only its own entry.
# Topic: /fleet/<site>/standstill_receipts, best effort.

string site_id                      # ID of the site
string[] robot_ids                  # robots whose batches were stored
uint64[] batch_ids                  # the batch of each
