// Command flux-sync applies the manifests on its standard input as one sync of a
// Flux Kustomization does, with Flux's own apply engine. It does not prune.
package main

import (
	"context"
	"flag"
	"fmt"
	"log"
	"os"
	"time"

	"github.com/fluxcd/pkg/ssa"
	"github.com/fluxcd/pkg/ssa/normalize"
	"github.com/fluxcd/pkg/ssa/utils"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func main() {
	kubeconfig := flag.String("config", "", "path of the kubeconfig")
	force := flag.Bool("force", false, "recreate objects whose immutable fields differ")
	flag.Parse()

	config, err := clientcmd.BuildConfigFromFlags("", *kubeconfig)
	check(err)
	cluster, err := client.New(config, client.Options{})
	check(err)
	objects, err := utils.ReadObjects(os.Stdin)
	check(err)
	check(normalize.UnstructuredList(objects))

	owner := ssa.Owner{Field: "kustomize-controller", Group: "kustomize.toolkit.fluxcd.io"}
	manager := ssa.NewResourceManager(cluster, nil, owner)
	manager.SetOwnerLabels(objects, "apps", "flux-system")
	options := ssa.DefaultApplyOptions()
	options.Force = *force
	options.Cleanup.FieldManagers = []ssa.FieldManager{
		{Name: "kubectl", OperationType: "Apply"},
		{Name: "kubectl", OperationType: "Update"},
	}

	// A forced sync waits for a deleted PVC, which stays while a pod uses it.
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
	defer cancel()
	changes, err := manager.ApplyAll(ctx, objects, options)
	check(err)
	fmt.Println(changes)
}
