# Installs the libraries and builds their drivers in the current folder. `cargo xtask differential --libraries` runs it.

HERE := $(dir $(lastword $(MAKEFILE_LIST)))
LIBRDKAFKA := 2.14.1
JAVA := java-2.8.2 java-3.9.2 java-4.3.1
LINK := -Ilibrdkafka/include -Llibrdkafka/lib -Wl,-rpath,$(CURDIR)/librdkafka/lib
ADDONS := node_modules/@confluentinc/kafka-javascript/build/confluent-kafka-javascript.node \
	node_modules/node-rdkafka/build/node-librdkafka.node
NODE_HEADERS = $(shell node -p 'path.join(process.execPath, "../../include/node")')
SCRIPTS := driver.mjs $(notdir $(wildcard $(HERE)python/*.py))

.PHONY: all
all: c-driver go-driver Driver.class $(JAVA) python $(ADDONS) $(SCRIPTS)

librdkafka:
	micromamba create --quiet --yes --prefix $(CURDIR)/$@ --channel conda-forge librdkafka=$(LIBRDKAFKA)

c-driver: $(HERE)c/driver.c | librdkafka
	$(CC) $< $(LINK) -lrdkafka -o $@

go-driver: $(wildcard $(HERE)go/*)
	go build -C $(HERE)go -buildvcs=false -gcflags='all=-N -l' -ldflags=-s -o $(CURDIR)/$@

java-%:
	mvn --quiet --batch-mode --file $(HERE)java/pom.xml dependency:copy-dependencies \
		-Dkafka.version=$* -DoutputDirectory=$(CURDIR)/$@

Driver.class: $(HERE)java/Driver.java | $(firstword $(JAVA))
	javac -cp '$|/*' -d . $<

python: $(HERE)python/requirements.txt
	rm -rf $@
	python3 -m pip install --quiet --no-compile --only-binary :all: --target $@ --requirement $<

# The bindings' install scripts would download a binary from outside the registry, or compile all of librdkafka.
package-lock.json: $(HERE)node/package.json
	cp $< .
	npm install --silent --ignore-scripts --no-audit --no-fund
	touch $@

# One translation unit compiles fastest. The specializations in common.cc must come before their uses.
$(ADDONS): BINDING = $(dir $(@D))
$(ADDONS): package-lock.json | librdkafka
	mkdir -p $(@D)
	cat $(BINDING)src/common.cc $$(ls $(BINDING)src/*.cc | grep -v common.cc) \
		| $(CXX) -std=c++20 -w -shared -fPIC -x c++ - -o $@ -I$(NODE_HEADERS) -Inode_modules/nan \
		-I$(BINDING) -I$(BINDING)src -Ilibrdkafka/include/librdkafka $(LINK) -lrdkafka++ -lrdkafka

%.mjs: $(HERE)node/%.mjs
	cp $< $@

%.py: $(HERE)python/%.py
	cp $< $@
