# The messages that one process publishes in one tick on several topics, batched into one DDS sample.
# Topic: /fleet/<site>/_frames/<stream>, best effort. Used between processes that host many simulated robots.

string[] topics                     # full name of the topic of each message
uint32[] sizes                      # [bytes] size of each message
uint8[] data                        # the serialized messages, including signatures, concatenated
